"""An MkDocs hook for links from a page to a file outside of docs/.

Such links are relative, so that they work on GitHub. On the site they lead to the repository, or become plain text if PROJECT_HOME is not set.
DocumentationTests checks that their targets exist.
"""

import posixpath
import re

LINK = re.compile(r"\[([^\]]*)\]\((\.\./[^)\s]*)\)")


def on_page_markdown(markdown, page, config, **_):
    def resolve(link):
        target = posixpath.normpath(posixpath.join("docs", posixpath.dirname(page.file.src_uri), link[2]))
        if target.startswith("docs/"):
            return link[0]
        return f"[{link[1]}]({config.repo_url}/blob/main/{target})" if config.repo_url else link[1]

    return LINK.sub(resolve, markdown)
