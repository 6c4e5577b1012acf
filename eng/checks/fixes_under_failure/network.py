"""Gives each run its own loopback addresses and host names, so that the examples run without a change."""
import itertools
import os

from .processes import LOOPBACK, Run

SUBNETS = itertools.count(1)


class NetworkRun(Run):
    """A run whose program resolves names through a private hosts file, by means of nss_wrapper."""

    def __init__(self, build, file, examples):
        super().__init__(build, file)
        self.examples = examples
        self.subnet = f"127.{1 + os.getpid() % 250}.{next(SUBNETS)}"
        self.hosts = {LOOPBACK: {"localhost"}}
        self.settings = {
            "LD_PRELOAD": "libnss_wrapper.so",
            "NSS_WRAPPER_HOSTS": str(self.folder / "hosts"),
            "PGUSER": "postgres",
            "http_proxy": "",
            "HTTP_PROXY": "",
        }

    def add_host(self, *names):
        """Returns a new address with these names."""
        address = f"{self.subnet}.{len(self.hosts)}"
        self.hosts[address] = set(names)
        self.write_hosts()
        return address

    def move_name(self, name, old, new):
        self.hosts[old].remove(name)
        self.hosts[new].add(name)
        self.write_hosts()

    def write_hosts(self):
        draft = self.folder / "hosts.new"
        draft.write_text("".join(f"{address} {name}\n" for address, names in self.hosts.items() for name in names))
        draft.replace(self.folder / "hosts")
