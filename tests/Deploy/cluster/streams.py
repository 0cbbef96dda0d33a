"""The kubelet's port: `kubectl logs`, `kubectl exec` without input, and `kubectl port-forward` to the port named http."""

import base64
import contextlib
import hashlib
import http.server
import json
import socket
import ssl
import struct
import threading
import zlib
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path
from urllib.parse import parse_qs, urlparse

from api import in_background
from network import HOST
from pods import Kubelet, Pod

WEBSOCKET_SALT = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
OUTPUT, ERRORS, STATUS = 1, 2, 3

# SPDY: the first word of two control frames, and the flag that ends a stream.
OPEN, REPLY, FIN = 0x80030001, 0x80030002, 1


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    kubelet: Kubelet

    def log_message(self, *_: object) -> None:
        pass

    def do_GET(self) -> None:
        url = urlparse(self.path)
        verb, namespace, name, *container = url.path.split("/")[1:]
        pod, self.close_connection = self.kubelet.find(namespace, name), True
        if verb == "exec":
            self._execute(pod, parse_qs(url.query)["command"])
        elif verb == "portForward":
            self._forward(pod)
        else:
            self.send_response(200)
            self.end_headers()
            with contextlib.suppress(FileNotFoundError):
                self.wfile.write((pod.home / f"{container[0]}.log").read_bytes())

    do_POST = do_GET

    def _upgrade(self, protocol: str, headers: dict[str, str]) -> None:
        self.send_response(101)
        for header in {"Connection": "Upgrade", "Upgrade": protocol, **headers}.items():
            self.send_header(*header)
        self.end_headers()

    def _execute(self, pod: Pod, command: list[str]) -> None:
        accept = base64.b64encode(hashlib.sha1((self.headers["Sec-WebSocket-Key"] + WEBSOCKET_SALT).encode()).digest()).decode()
        self._upgrade("websocket", {"Sec-WebSocket-Accept": accept, "Sec-WebSocket-Protocol": "v5.channel.k8s.io"})
        with ThreadPoolExecutor(1) as worker:
            running = worker.submit(pod.container.execute, command)
            # kubectl hangs up after a minute without a pong.
            while not wait([running], timeout=5).done:
                self.wfile.write(b"\x8a\0")
        done = running.result()
        causes = [{"reason": "ExitCode", "message": str(done.returncode % 256)}]
        status = (
            {"status": "Failure", "reason": "NonZeroExitCode", "details": {"causes": causes}} if done.returncode else {"status": "Success"}
        )
        for channel, data in ((OUTPUT, done.stdout), (ERRORS, done.stderr), (STATUS, json.dumps(status).encode())):
            for start in range(0, len(data), 30000):
                part = bytes([channel]) + data[start : start + 30000]
                head = struct.pack(">BB", 0x82, len(part)) if len(part) < 126 else struct.pack(">BBH", 0x82, 126, len(part))
                self.wfile.write(head + part)
        self.wfile.write(struct.pack(">BBH", 0x88, 2, 1000))
        # Closing with unread input would reset the connection, and drop the output on its way.
        with contextlib.suppress(OSError):
            self.rfile.read()

    def _forward(self, pod: Pod) -> None:
        """For each connection, the client opens a stream for errors and then one for data. Their headers stay unread."""
        self._upgrade("SPDY/3.1", {"X-Stream-Protocol-Version": "portforward.k8s.io"})
        headers, writing = zlib.compressobj(), threading.Lock()
        connections: dict[int, socket.socket] = {}

        def send(word: int, flags: int, body: bytes) -> None:
            with writing:
                self.wfile.write(struct.pack(">II", word, flags << 24 | len(body)) + body)

        def answer(stream: int) -> None:
            with contextlib.suppress(OSError):
                while data := connections[stream].recv(1 << 14):
                    send(stream, 0, data)
                send(stream, FIN, b"")
                send(stream - 2, FIN, b"")

        while head := self.rfile.read(8):
            word, size = struct.unpack(">II", head)
            body = self.rfile.read(size & 0xFFFFFF)
            if word == OPEN:
                send(REPLY, 0, body[:4] + headers.compress(bytes(4)) + headers.flush(zlib.Z_SYNC_FLUSH))
                if (stream := int.from_bytes(body[:4], "big")) % 4 == 3:
                    connections[stream] = socket.create_connection((pod.sandbox.address, pod.container.port("http")))
                    in_background(answer, stream)
            elif word in connections:
                connections[word].sendall(body)


def serve(kubelet: Kubelet, state: Path) -> None:
    Handler.kubelet = kubelet
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(state / "tls.crt", state / "tls.key")
    server = http.server.ThreadingHTTPServer((HOST, 10250), Handler)
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    in_background(server.serve_forever)
