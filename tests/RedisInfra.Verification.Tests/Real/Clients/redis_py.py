"""A writer, a blocking read and a subscriber, with the settings of docs/how-to/clients.md. Each prints its name and the numbers that it gets."""
import os
import sys
import threading
import time

import redis

password = os.environ["REDIS_PASSWORD"]
addresses = [(host, int(port)) for host, port in (address.split(":") for address in os.environ["SENTINEL_ADDRS"].split(","))]
sentinel = redis.Sentinel(addresses, sentinel_kwargs={"password": password, "socket_timeout": 1})
primary = sentinel.master_for(os.environ["SENTINEL_MASTER_NAME"], password=password, decode_responses=True)


def report(name, number):
    sys.stdout.write(f"{name} {number}\n")


def write():
    number = primary.incr("counter")
    primary.lpush("redis-py", number)
    primary.publish("redis-py", number)
    report("writer", number)


def read():
    report("reader", primary.blpop("redis-py")[1])


def subscribe():
    with primary.pubsub(ignore_subscribe_messages=True) as messages:
        messages.subscribe("redis-py")
        for message in messages.listen():
            report("subscriber", message["data"])


def repeat(step):
    while True:
        try:
            step()
        except redis.RedisError as error:
            sys.stderr.write(f"{error}\n")
        time.sleep(0.1)


if __name__ == "__main__":
    for each in (write, read, subscribe):
        threading.Thread(target=repeat, args=(each,)).start()
