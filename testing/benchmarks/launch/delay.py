#!/usr/bin/env python3
"""A ProxyCommand for ssh that simulates a distant host: delay.py HOST PORT ROUND_TRIP_MILLISECONDS"""
import os
import queue
import socket
import sys
import threading
import time


def relay(read, write, end):
    pending = queue.Queue(maxsize=256)

    def receive():
        while data := read(1 << 18):
            pending.put((time.monotonic() + int(sys.argv[3]) / 2000, data))
        pending.put((0, b""))

    threading.Thread(target=receive, daemon=True).start()
    while (item := pending.get())[1]:
        time.sleep(max(0, item[0] - time.monotonic()))
        write(item[1])
    end()


def print_bytes(data):
    sys.stdout.buffer.write(data)
    sys.stdout.buffer.flush()


host = socket.create_connection((sys.argv[1], int(sys.argv[2])))
host.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
upward = (lambda size: os.read(0, size), host.sendall, lambda: host.shutdown(socket.SHUT_WR))
threading.Thread(target=relay, args=upward, daemon=True).start()
relay(host.recv, print_bytes, lambda: os._exit(0))
