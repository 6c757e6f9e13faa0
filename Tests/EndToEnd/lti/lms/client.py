"""A browser without scripts, for tests that need no Chromium. It keeps cookies and only calls loopback."""

import html
import re
from dataclasses import dataclass
from email.message import Message
from html.parser import HTMLParser
from http.client import HTTPConnection
from urllib.parse import urlencode, urljoin, urlsplit

MAX_HOPS = 12


@dataclass
class Form:
    action: str
    # The hidden fields, and those without a type.
    fields: dict[str, str]


class FormReader(HTMLParser):
    def __init__(self, text: str):
        super().__init__()
        self.forms: list[Form] = []
        self.feed(text)

    def handle_starttag(self, tag, pairs):
        attributes = dict(pairs)
        if tag == "form":
            self.forms.append(Form(attributes.get("action", ""), {}))
        elif tag == "input" and attributes.get("type", "hidden") == "hidden" and "name" in attributes and self.forms:
            self.forms[-1].fields[attributes["name"]] = attributes.get("value", "")


@dataclass
class Page:
    url: str
    status: int
    headers: Message
    source: str

    @property
    def text(self) -> str:
        return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", self.source)).split())

    @property
    def forms(self) -> list[Form]:
        return FormReader(self.source).forms


class Client:
    def __init__(self):
        # The outer key is the host.
        self.cookies: dict[str, dict[str, str]] = {}

    def send(self, url: str, fields: dict | None = None, source: str | None = None) -> Page:
        """One request: a POST if there are fields. `source` is the address of the page that causes it."""
        target = urlsplit(url)
        assert target.hostname in ("127.0.0.1", "localhost"), f"{url} is not on loopback."
        jar = self.cookies.setdefault(target.hostname, {})
        is_foreign = source and urlsplit(source).hostname != target.hostname
        headers = {
            "User-Agent": "Test",
            "Sec-Fetch-Dest": "document",
            "Sec-Fetch-Site": "cross-site" if is_foreign else "same-origin",
        }
        # Cookies with SameSite=Lax are not sent with a form from another site.
        sent = [
            line.split(";")[0]
            for line in jar.values()
            if not (is_foreign and fields and "samesite=none" not in line.lower())
        ]
        if sent:
            headers["Cookie"] = "; ".join(sent)
        if fields is not None:
            headers["Content-Type"] = "application/x-www-form-urlencoded"
            headers["Origin"] = "{0.scheme}://{0.netloc}".format(urlsplit(source or url))
        connection = HTTPConnection("127.0.0.1", target.port, timeout=120)
        try:
            body = None if fields is None else urlencode(fields, doseq=True)
            path = f"{target.path or '/'}?{target.query}".removesuffix("?")
            connection.request("GET" if body is None else "POST", path, body, {"Host": target.netloc, **headers})
            response = connection.getresponse()
            for line in response.headers.get_all("Set-Cookie", []):
                jar[line.split("=")[0]] = line
                if "max-age=0" in line.lower():
                    del jar[line.split("=")[0]]
            return Page(url, response.status, response.headers, response.read().decode(errors="replace"))
        finally:
            connection.close()

    def open(self, url: str, fields: dict | None = None, source: str | None = None, until: str | None = None) -> Page:
        """Follows redirects, and auto-submitting forms. Stops before a form that has the field `until`."""
        page = self.send(url, fields, source)
        for _ in range(MAX_HOPS):
            if location := page.headers["Location"]:
                page = self.send(urljoin(page.url, location), source=page.url)
            elif re.search(r"\.submit\(\)|<form[^>]* data-submit", page.source) and until not in page.forms[0].fields:
                page = self.submit(page, follows=False)
            else:
                return page
        raise AssertionError(f"{url} leads to more than {MAX_HOPS} redirects.")

    def submit(self, page: Page, follows: bool = True, **fields) -> Page:
        """Submits the page's first form, with its hidden fields and the given ones."""
        form = page.forms[0]
        return (self.open if follows else self.send)(urljoin(page.url, form.action), form.fields | fields, page.url)
