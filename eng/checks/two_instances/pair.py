"""Runs two instances of a program behind HAProxy. Each has its own folder and home folder, as on two machines."""
import contextlib
import http.client
import http.cookies
import shutil
import socket

from ..fixes_under_failure.processes import LOOPBACK, Run, find_free_ports, wait_until

INSTANCES = ("a", "b")
PROXY_SETTINGS = """defaults
  mode http
  timeout connect 2s
  timeout client 60s
  timeout server 60s
  retries 3
  option redispatch 1
listen web
  bind {host}:{port}
  balance roundrobin
  {affinity}
  use-server a if {{ hdr(x-instance) a }}
  use-server b if {{ hdr(x-instance) b }}
  server a {host}:{a} cookie a
  server b {host}:{b} cookie b
"""


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex((LOOPBACK, port)) == 0


class Pair(Run):
    """Owns the proxy, the instances and their servers. `settings` are the environment variables of the instances."""

    def __init__(self, has_affinity=False):
        super().__init__(build=None, file=None)
        self.port, *ports = find_free_ports(3)
        self.ports, self.instances, self.settings = dict(zip(INSTANCES, ports)), {}, {}
        affinity = "cookie instance insert" if has_affinity else ""
        (self.folder / "proxy.cfg").write_text(PROXY_SETTINGS.format(host=LOOPBACK, port=self.port, affinity=affinity, **self.ports))
        self.start_process(["haproxy", "-db", "-n", "100", "-f", "proxy.cfg"])
        wait_until(lambda: is_listening(self.port), "HAProxy")

    def start(self, build, names=INSTANCES):
        """Replaces instances with a build, all at once. Returns whether all of them have started."""
        for name in names:
            self.kill(name)
            shutil.copytree(build.folder, self.folder / name, dirs_exist_ok=True)
        for name in names:
            home = self.folder / f"home-{name}"
            home.mkdir(exist_ok=True)
            environment = {"ASPNETCORE_URLS": f"http://{LOOPBACK}:{self.ports[name]}", "HOME": str(home), "no_proxy": LOOPBACK}
            command = ["env", "-C", name, "dotnet", build.assembly.name]
            self.instances[name] = self.start_process(command, environment={**environment, **self.settings})
        wait_until(lambda: all(is_listening(self.ports[name]) or self.instances[name].has_exited() for name in names), "the instances")
        return not any(self.instances[name].has_exited() for name in names)

    def kill(self, name):
        if name in self.instances:
            self.instances[name].kill()


class Browser:
    """Sends requests through the proxy, and keeps cookies."""

    def __init__(self, pair):
        self._pair, self._cookies = pair, http.cookies.SimpleCookie()
        self.response_headers = {}

    def send(self, method, path, instance=None, body=None, headers=None, timeout=50):
        """Returns the status and the body, or 0 after a timeout. Without an instance, the proxy selects one."""
        cookies = "; ".join(f"{name}={cookie.value}" for name, cookie in self._cookies.items())
        with contextlib.closing(http.client.HTTPConnection(LOOPBACK, self._pair.port, timeout=timeout)) as connection:
            try:
                connection.request(method, path, body, {"Cookie": cookies, "X-Instance": instance or "any", **(headers or {})})
                response = connection.getresponse()
                self.response_headers = response.headers
                for header in response.headers.get_all("Set-Cookie", []):
                    self._cookies.load(header)
                return response.status, response.read().decode()
            except TimeoutError:
                return 0, ""
