"""A writer, a blocking read and a subscriber on the connection code that the CLI prints. Each prints its name and the numbers that it gets."""
import sys
import threading
import time

import redis
from redis_connection import connect

primary = connect(decode_responses=True)


def report(name, number):
    sys.stdout.write(f"{name} {number}\n")


def write():
    if not primary.exists("counter"):
        return  # the test keeps the subscriber idle at first
    number = primary.incr("counter")
    primary.lpush("{counter}redis-py", number)
    primary.publish("redis-py", number)
    report("writer", number)


def read():
    if item := primary.blpop("{counter}redis-py", timeout=1):
        report("reader", item[1])


def subscribe():
    with primary.pubsub() as messages:
        messages.subscribe("redis-py")
        while True:
            if not (message := messages.get_message(timeout=1)):
                messages.ping()
                message = messages.get_message(timeout=None)
            if message and message["type"] == "message":
                report("subscriber", message["data"])


def repeat(step):
    while True:
        try:
            step()
        except (redis.RedisError, redis.exceptions.RedisClusterException) as error:
            sys.stderr.write(f"{error}\n")
        time.sleep(0.1)


if __name__ == "__main__":
    for each in (write, read, subscribe):
        threading.Thread(target=repeat, args=(each,)).start()
