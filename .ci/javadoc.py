"""An MkDocs hook that adds the Javadoc of a release to the site, if RELEASE names a directory that .ci/release has built.

The links to the sources of the API then lead to their Javadoc.
"""

import os
import pathlib
import re
import zipfile

RELEASE = os.environ.get("RELEASE")
SOURCES = re.compile(r"\[([^\]]*)\]\(\.\./(?:integrations/)?([\w-]+)/src/main/java/[\w/]*\)")


def on_page_markdown(markdown, page, **_):
    if not RELEASE or page.file.src_uri != "README.md":
        return markdown
    # MkDocs would reject a Markdown link to a file that is not among its pages
    return SOURCES.sub(r'<a href="javadoc/\2/index.html">\1</a>', markdown)


def on_post_build(config, **_):
    if not RELEASE:
        return
    jars = list(pathlib.Path(RELEASE).rglob("*-javadoc.jar"))
    if not jars:
        raise FileNotFoundError(f"RELEASE is '{RELEASE}', which has no Javadoc. Name the directory that .ci/release has built.")
    for jar in jars:
        with zipfile.ZipFile(jar) as archive:
            archive.extractall(pathlib.Path(config.site_dir, "javadoc", jar.parent.parent.name))
