# WEBHOOK_SECRET=whsec_… python3 receive_webhooks.py 8001
import base64, hmac, http.server, os, sys, time
KEY = base64.b64decode(os.environ["WEBHOOK_SECRET"].removeprefix("whsec_"))
class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        id, sent, signatures = (self.headers.get("webhook-" + name, "") for name in ("id", "timestamp", "signature"))
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        right = b"v1," + base64.b64encode(hmac.digest(KEY, f"{id}.{sent}.".encode() + body, "sha256"))
        good = any(hmac.compare_digest(one.encode(), right) for one in signatures.split()) and abs(time.time() - int(sent)) < 300
        if good: print(body.decode(), flush=True)  # store it here, unless you have its id already
        self.send_response(204 if good else 401); self.end_headers()
http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Receiver).serve_forever()
