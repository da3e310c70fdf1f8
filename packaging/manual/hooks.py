"""MkDocs hooks that turn the repository's Markdown pages into a site that needs no server."""

import json
import posixpath
import re
import shutil
from pathlib import Path

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File

ROOT = Path(__file__).resolve().parents[2]
SEARCH_SCRIPT = "search/search_index.js"


def read(path):
    return (ROOT / path).read_text(encoding="utf-8")


def links(page, text):
    """Yields the title and the path from the root for each link to a file in a part of a page."""
    prose = re.sub(r"(?ms)^```.*?^```$", "", text)
    for title, target in re.findall(r"\[([^\]]*)\]\(([^)\s#:]+)[#)]", prose):
        yield title[:1].upper() + title[1:], posixpath.normpath(posixpath.join(posixpath.dirname(page), target))


def menu(page, heading, listed):
    """Yields the pages below a heading that are not listed yet. A table row that starts with a topic forms a group."""
    section = read(page).split(f"# {heading}\n")[1].split("\n## ")[0]
    for line in section.splitlines():
        pages = {path: title for title, path in links(page, line) if path not in listed}
        listed.update(pages)
        items = [{title: path} for path, title in pages.items()]
        topic = re.match(r"\| (\w[^|]*) \|", line)
        yield from [{topic[1]: items}] if topic and items else items


def on_config(config):
    """Builds the navigation from the manual's own tables of contents."""
    contents, examples, internals = "docs/README.md", "examples/README.md", "docs/internals/architecture.md"
    listed = {examples}
    config.nav = [
        {"Getting started": [{"Overview": "README.md"}, {"Contents": contents}, *menu(contents, "Getting started", listed)]},
        *({part: list(menu(contents, part, listed))} for part in ("Writing programs", "Running a grid", "Reference")),
        {"Examples": [examples, *menu(examples, "Examples", listed)]},
        {"Internals": [internals, *menu(internals, "Index of the internals pages", listed)]},
    ]


def on_pre_build(config):
    if Path(config.site_dir).is_symlink():
        raise PluginError(f"{config.site_dir} is a link, and the build would empty its target; remove the link")


def on_files(files, config):
    """Adds all files that can be reached from the README. MkDocs reports the links to missing ones."""
    paths = ["README.md"]
    for path in paths:
        is_in_checkout = not path.startswith(("../", "/")) and ROOT in (ROOT / path).resolve().parents
        if is_in_checkout and (ROOT / path).is_file() and not files.get_file_from_path(path):
            files.append(File(path, str(ROOT), config.site_dir, config.use_directory_urls))
            if path.endswith(".md"):
                paths += [target for _, target in links(path, read(path))]


def on_page_content(html, **_):
    """Removes the backslash that GitHub needs before a bar in a table's code."""
    return re.sub(r"<td.*?</td>", lambda cell: cell[0].replace("\\|", "|"), html)


def on_post_page(html, page, **_):
    theme_scripts = '<script id="__config"'
    return html.replace(theme_scripts, f'<script src="{"../" * page.url.count("/")}{SEARCH_SCRIPT}"></script>{theme_scripts}')


def on_post_build(config):
    """Puts the search index and its worker into a script, because a page from a file may fetch neither."""
    site = Path(config.site_dir)
    [worker] = site.glob("assets/javascripts/workers/search.*.js")
    worker_code = read(worker) + "\n" + read("packaging/manual/ranking.js")
    script = f"""
        var __index = {read(site / "search/search_index.json")};
        // Lunr would take the punctuation of a query such as --restore for operators.
        var __search = {{index: Promise.resolve(__index), transform: (query) => query.replace(/\\W+/g, " ").trim()}};
        Worker = Worker.bind(null, URL.createObjectURL(new Blob([{json.dumps(worker_code)}])), {{}});
    """
    (site / SEARCH_SCRIPT).write_text(script, encoding="utf-8")
    (site / "404.html").unlink()  # has absolute links, which need a server
    shutil.rmtree(site / "assets/javascripts/lunr")  # for other languages, and under a licence of its own
