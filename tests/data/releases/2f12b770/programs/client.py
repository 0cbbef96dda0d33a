"""usage: client.py STEP NAME PORT, a client of the service of files/NAME.yaml.

teach   sends labelled rows, and leaves five ids open
ask     prints the answers to fixed rows, and the counts of rows and open ids
label   sends the labels of the five ids, and then asks
routes  fails unless the routes, status codes and metrics of this release are there
"""

import http.client
import io
import json
import re
import sys
import tarfile
import time

step, name, port = sys.argv[1], sys.argv[2], int(sys.argv[3])
METRICS = (
    "recent_loss recent_accuracy rows_per_second rows_total waiting_rows open_ids expired_ids_total outliers_total refused_lines_total"
)


def call(path, lines=None, token="stored"):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
    body = lines and "\n".join(map(json.dumps, lines))
    connection.request("POST" if lines else "GET", path, body, {"Authorization": f"Bearer {token}"})
    answer = connection.getresponse()
    return answer.status, answer.read()


def require(holds, what):
    if not holds:
        sys.exit(f"differs: {what}")


def post(route, lines):
    status, body = call(f"/api/{route}", lines)
    require(status == 200 and b'"error"' not in body, f"/api/{route} answers {status} {body[:150]}")
    return [json.loads(line) for line in body.splitlines()]


def metric(word):
    found = re.search(rf"^gossip_learner_{word}{{.*node=.*}} (\S+)", call("/metrics")[1].decode(), re.M)
    require(found, f"no metric gossip_learner_{word}")
    return float(found[1])


def until(holds, what):
    for _ in range(600):
        try:
            if holds():
                return
        except OSError:
            pass
        time.sleep(0.2)
    require(False, what)


def x(k):
    return {"links": k % 7, "size": k % 5 - 2} if "classes" in name else {"links": k % 7, "word": ["cash", "lunch", "win", "grüße"][k % 4]}


def y(k):
    return ["work", "spam", "home"][k % 7 // 3] if "classes" in name else "spam" if k % 2 == 0 and k % 7 else "ham"


def learn(lines):
    rows = metric("rows_total") + len(lines)
    require(all(each["accepted"] for each in post("learn", lines)), "a label is not accepted")
    until(lambda: metric("rows_total") == rows, "the labels are not learned")


until(lambda: call("/health/ready")[0] == 200, "the service is never ready")
if step == "teach":
    learn([{"x": x(k + port), "y": y(k + port), "weight": 1 + k % 2} for k in range(60)])
    post("predict", [{"x": x(k), "id": f"mail-{k}" if k else 17} for k in range(5)])
if step == "label":
    learn([{"id": f"mail-{k}" if k else 17, "y": y(k)} for k in range(5)])
if step in ("ask", "label"):
    time.sleep(1)
    json.dump(
        {"rows": metric("rows_total"), "open": metric("open_ids"), "answers": post("predict", [{"x": x(k)} for k in range(6)])},
        sys.stdout,
        indent=1,
    )
if step == "routes":
    for word in METRICS.split():
        metric(word)
    for path in "/", "/health/live", "/api/state":
        require(call(path)[0] == 200, f"{path} is gone")
    row = [{"x": x(1)}]
    require(call("/api/predict", row, token="other")[0] == 401, "a wrong token does not give 401")
    require([call(f"/api/predict?node={node}", row)[0] for node in (0, 9)] == [200, 404], "?node= does not give 200 and 404")
    status, body = call("/api/learn", [{"id": "unknown", "y": y(1)}, {"x": x(1), "y": y(1)}])
    first, second = map(json.loads, body.splitlines())
    require(status == 200 and "error" in first and second["accepted"], "a wrong line does not get its own error")
    require("model.json" in tarfile.open(fileobj=io.BytesIO(call("/api/export")[1])).getnames(), "/api/export has no model.json")
