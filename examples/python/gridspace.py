"""A worker for `gridspace consume --stream`, and a producer. Copy this file; it needs only the standard library."""

import contextlib
import datetime
import json
import numbers
import os
import subprocess
import sys
import threading
import traceback


class Reject(Exception):
    """Raised by a handler to make its entry dead at once. The argument is the reason."""


class Postpone(Exception):
    """Raised by a handler to get its entry again later, without using an attempt.

    The delay is a number of seconds, a datetime.timedelta, or a text with a unit such as "30s".
    """

    def __init__(self, delay):
        if isinstance(delay, datetime.timedelta):
            delay = delay.total_seconds()
        super().__init__(f"{max(0, round(delay * 1000))}ms" if isinstance(delay, numbers.Number) else delay)


def entry(class_name, fields, **members):
    """Returns an entry in its JSON form. Further members are, for example, once="A-1", after="10m" or types={...}."""
    return {"class": class_name, "fields": fields, **members}


def serve(handler):
    """Calls handler(entry) for each entry, until the input ends. The entry has "class", "fields" and "attempt".

    The handler returns None, an entry or several entries. An exception fails the attempt. What the handler, its
    libraries and its child processes print goes to standard error.
    """
    with open(os.dup(0), "rb") as requests, open(os.dup(1), "wb") as answers, open(os.devnull) as nothing:
        os.dup2(nothing.fileno(), 0)
        os.dup2(2, 1)
        sys.stdout.flush()
        sys.stdout = sys.stderr
        try:
            for line in requests:
                answers.write(_answer(handler, json.loads(line)).encode() + b"\n")
                answers.flush()
        except KeyboardInterrupt:
            sys.exit(130)


def _answer(handler, request):
    ticket = request.pop("ticket")
    try:
        results = handler(request)
        results = [] if results is None else [results] if isinstance(results, dict) else list(results)
        return json.dumps({"ticket": ticket, "results": results})
    except Reject as reject:
        return json.dumps({"ticket": ticket, "reject": str(reject)})
    except Postpone as postpone:
        return json.dumps({"ticket": ticket, "postpone": str(postpone)})
    except Exception as failure:
        traceback.print_exc()
        return json.dumps({"ticket": ticket, "fail": f"{type(failure).__name__}: {failure}"})


class Producer(contextlib.AbstractContextManager):
    """Writes entries through one `gridspace write` process, to which it passes the options. Thread-safe."""

    def __init__(self, space, *options, program="gridspace"):
        self._command = [program, "write", space, *options, "--stdin", "--confirm"]
        self._forget()
        if hasattr(os, "register_at_fork"):  # a forked child must start a process of its own
            os.register_at_fork(after_in_child=self._forget)

    def _forget(self):
        self._process, self._lock = None, threading.RLock()

    def write(self, class_name, fields, **members):
        """Returns True once the space has stored the entry, or False if it has skipped it because of `once`.
        After an exception, the entry may or may not be stored, and the next call starts a new process."""
        line = json.dumps(entry(class_name, fields, **members)).encode() + b"\n"
        with self._lock:
            if self._process is None or self._process.poll() is not None:
                self.close()
                self._process = subprocess.Popen(self._command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
            try:
                self._process.stdin.write(line)
                self._process.stdin.flush()
                confirmation = self._process.stdout.readline()
                if not confirmation:
                    raise OSError("gridspace write has not confirmed the entry; its reason is on standard error")
                return json.loads(confirmation)["written"]
            except BaseException:  # a late confirmation must not be taken for that of the next entry
                self._process.terminate()
                self.close()
                raise

    def close(self):
        with self._lock:
            process, self._process = self._process, None
            if process is not None:
                process.communicate()

    def __exit__(self, *exception):
        self.close()
