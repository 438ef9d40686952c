"""A service that knows nothing of idempotency keys: each POST is a booking. Usage: bookings.py PORT"""
import json, sys, threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
bookings, lock = [], threading.Lock()

class Bookings(BaseHTTPRequestHandler):
    def do_POST(self):
        guest = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        with lock:
            bookings.append(booking := {"number": len(bookings) + 1, "guest": guest})
        self.answer(201, booking)
    def do_GET(self):
        self.answer(200, list(bookings))
    def answer(self, status, body):
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())
ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Bookings).serve_forever()
