#!/usr/bin/env python3
"""Sends one payment result by STOMP, as a gateway without JMS would.

Every message must carry `messageId`, the same each time the fact is sent: JMS clients get an id from their library, STOMP
clients get none, and without one Justonce could not tell a repetition from a second fact: it refuses such a message.

The broker is at JUSTONCE_STOMP_HOST and JUSTONCE_STOMP_PORT (default 127.0.0.1:61616). The login is in
JUSTONCE_BROKER_USER and JUSTONCE_BROKER_PASSWORD.

Exit code 0: the broker has the message on disk. 1: it may not have it; send the same again, with the same id.
"""
import json
import os
import re
import socket
import sys

QUEUE = os.environ.get("JUSTONCE_MESSAGES_PREFIX", "") + "justonce.payment-results"
SECONDS = 10


class NotSent(Exception):
    pass


# in the headers of STOMP 1.2
ESCAPES = {"\\": "\\\\", "\r": "\\r", "\n": "\\n", ":": "\\c"}
PLAIN = {code: char for char, code in ESCAPES.items()}


def escaped(text):
    return "".join(ESCAPES.get(char, char) for char in text)


def plain(text):
    return re.sub(r"\\.", lambda code: PLAIN.get(code[0], code[0]), text)


def write(connection, command, headers, body=""):
    # the headers of CONNECT alone are not escaped
    form = str if command == "CONNECT" else escaped
    lines = [command] + [f"{name}:{form(value)}" for name, value in headers.items()]
    # without content-length: with it, the broker would make a bytes message instead of a text message
    connection.sendall(("\n".join(lines) + "\n\n" + body + "\0").encode())


def read(stream):
    """The command and the headers of the next frame."""
    frame = bytearray()
    while True:
        byte = stream.read(1)
        if not byte:
            raise NotSent("the broker has closed the connection")
        if byte == b"\0":
            break
        frame += byte
    lines = frame.decode().lstrip("\r\n").split("\n\n", 1)[0].splitlines()
    return lines[0], {name: plain(value) for name, value in (line.split(":", 1) for line in lines[1:])}


def expect(stream, command):
    answer, headers = read(stream)
    if answer != command:
        raise NotSent(headers.get("message", answer))
    return headers


def send(message_id, body):
    host = os.environ.get("JUSTONCE_STOMP_HOST", "127.0.0.1")
    port = int(os.environ.get("JUSTONCE_STOMP_PORT", "61616"))
    with socket.create_connection((host, port), timeout=SECONDS) as connection, connection.makefile("rb") as stream:
        write(connection, "CONNECT", {
            "accept-version": "1.2",
            "host": host,
            "login": os.environ["JUSTONCE_BROKER_USER"],
            "passcode": os.environ["JUSTONCE_BROKER_PASSWORD"],
        })
        expect(stream, "CONNECTED")
        write(connection, "SEND", {
            "destination": QUEUE,
            "destination-type": "ANYCAST",
            "persistent": "true",
            "messageId": message_id,
            "receipt": message_id,
        }, body)
        if expect(stream, "RECEIPT").get("receipt-id") != message_id:
            raise NotSent("that was the receipt of another message")
        write(connection, "DISCONNECT", {"receipt": "goodbye"})
        expect(stream, "RECEIPT")


def main(arguments):
    if len(arguments) not in (4, 5):
        print("usage: send_payment_result.py MESSAGE_ID ORDER_ID PROVIDER_REF AMOUNT_MINOR [PROVIDER]", file=sys.stderr)
        return 2
    missing = [name for name in ("JUSTONCE_BROKER_USER", "JUSTONCE_BROKER_PASSWORD") if name not in os.environ]
    if missing:
        print("set " + " and ".join(missing), file=sys.stderr)
        return 2
    message_id, order_id, provider_ref, amount = arguments[:4]
    event = {
        "type": "payment.settled",
        "timestamp": "2026-01-01T00:00:00Z",
        "data": {
            "provider": arguments[4] if len(arguments) == 5 else "demo",
            "orderId": order_id,
            "providerRef": provider_ref,
            "amountMinor": int(amount),
            "currency": "EUR",
        },
    }
    try:
        send(message_id, json.dumps(event))
    except (NotSent, OSError) as failure:
        print(f"not sent: {failure}", file=sys.stderr)
        return 1
    print(f"sent {message_id}")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
