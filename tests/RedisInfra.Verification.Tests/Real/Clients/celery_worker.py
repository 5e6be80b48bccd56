"""A Celery worker with the settings of docs/how-to/clients.md, and a thread that sends it numbers to print."""
import os
import threading
import time

from celery import Celery

from redis_py import addresses, password, primary, report

app = Celery(
    broker=";".join(f"sentinel://:{password}@{host}:{port}" for host, port in addresses),
    broker_transport_options={"master_name": os.environ["SENTINEL_MASTER_NAME"], "sentinel_kwargs": {"password": password}},
    broker_channel_error_retry=True,
    worker_redirect_stdouts=False,
)


@app.task(name="show")
def show(number):
    report("worker", number)


def send():
    while True:
        try:
            show.delay(primary.incr("counter"))
        except Exception as error:
            os.write(2, f"sender: {error}\n".encode())
        time.sleep(0.2)


threading.Thread(target=send, daemon=True).start()
app.worker_main(["--quiet", "worker", "--pool=solo"])
