"""A client of the API server."""

import http.client
import json
import ssl
import threading
import time
import traceback
from collections.abc import Callable
from pathlib import Path
from typing import Any

Object = dict[str, Any]


def in_background(work: Callable[..., object], *arguments: object) -> None:
    threading.Thread(target=work, args=arguments, daemon=True).start()


def now() -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())


class Api:
    def __init__(self, certificate: Path, token: str) -> None:
        self._tls = ssl.create_default_context(cafile=certificate)
        self._token = token

    def call(self, method: str, path: str, body: Object | None = None) -> Object:
        """The answer; a refusal is an object of the kind Status."""
        return json.load(self.request(method, path, body))

    def request(self, method: str, path: str, body: Object | None = None) -> http.client.HTTPResponse:
        connection = http.client.HTTPSConnection("127.0.0.1", 6443, context=self._tls)
        kind = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
        connection.request(method, path, body and json.dumps(body), {"Authorization": f"Bearer {self._token}", "Content-Type": kind})
        return connection.getresponse()

    def watch(self, path: str, handle: Callable[[Object, bool], None]) -> None:
        """Calls `handle` for every object and every change, and tells it whether the object still exists."""

        def follow() -> None:
            while True:
                try:
                    for event in map(json.loads, self.request("GET", f"{path}?watch=1")):
                        handle(event["object"], event["type"] != "DELETED")
                except (OSError, KeyError, http.client.HTTPException):
                    traceback.print_exc()
                time.sleep(1)

        in_background(follow)
