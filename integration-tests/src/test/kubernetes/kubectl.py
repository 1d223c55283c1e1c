"""A stand-in for kubectl, with the verbs that the manual uses. It is no Kubernetes.

A pod runs the command of its manifest, as the manifest's user, with its variables and volumes. It has a network namespace, and a
view of this machine's files in which /opt/ftqueue is the distribution. A container that ends starts again. There is no image,
tini, scheduler, storage driver, limit or liveness probe, and a pod keeps its address.

Run it in namespaces of its own: unshare --mount --net --pid --fork --kill-child --mount-proc. The variable STAND_IN names an
empty directory, and the first call is 'kubectl.py begin DISTRIBUTION'.
"""

import json
import os
import shutil
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import yaml

STATE = Path(os.environ["STAND_IN"])
RESTART_SECONDS = 10
IMAGE_VARIABLES = {
    "PATH": "/opt/ftqueue/bin:/usr/bin:/bin",
    "JAVA_HOME": os.environ["JAVA_HOME"],
    "LANG": "C.UTF-8",
    "FTQ_CDS": "use",
    "FTQ_DATA": "/var/lib/ftqueue",
}

Manifest = dict[str, Any]


def shell(script: str, *words: object) -> None:
    subprocess.run(["bash", "-ec", script, "-", *map(str, words)], check=True)


def begin(distribution: str) -> None:
    shell(
        """
        mount -t tmpfs none /run
        mount -t tmpfs none "$1"
        mkdir "$1"/{pods,volumes,objects,addresses}
        ln -s "$2" "$1/distribution"
        echo 127.0.0.1 localhost >"$1/hosts"
        mount --bind "$1/hosts" /etc/hosts
        ip link set lo up
        ip link add pods type bridge
        ip addr add 10.244.0.1/24 dev pods
        ip link set pods up
        """,
        STATE,
        distribution,
    )


def create(name: str, options: list[str]) -> None:
    """Stores a secret or a config map."""
    directory = STATE / "objects" / name
    directory.mkdir()
    for option in options:
        flag, key, *value = option.split("=", 2)
        if flag == "--from-file" and not value and Path(key).is_dir():
            shutil.copytree(key, directory, dirs_exist_ok=True)
            continue
        content = value[0] if flag == "--from-literal" else Path(value[0] if value else key).read_text()
        (directory / key).write_text(content)


def pods_of(file: str) -> list[Manifest]:
    """Returns the pods of a manifest, with the one pod of each StatefulSet."""
    pods = []
    for item in yaml.safe_load(Path(file).read_text())["items"]:
        if item["kind"] == "Pod":
            pods.append(item)
        elif item["kind"] == "StatefulSet":
            pod, name = item["spec"]["template"], item["metadata"]["name"] + "-0"
            pod["metadata"]["name"] = name
            pod["host"] = f"{name}.{item['spec']['serviceName']}"
            pod["setLabels"] = item["metadata"]["labels"]
            for claim in item["spec"]["volumeClaimTemplates"]:
                volume = claim["metadata"]["name"]
                pod["spec"]["volumes"].append({"name": volume, "persistentVolumeClaim": {"claimName": f"{volume}-{name}"}})
            pods.append(pod)
    return pods


def home(pod: Manifest) -> Path:
    return STATE / "pods" / str(pod["metadata"]["name"])


def running() -> list[Manifest]:
    return [json.loads(file.read_text()) for file in sorted(STATE.glob("pods/*/pod.json"))]


def named(name: str) -> Manifest:
    (pod,) = (pod for pod in running() if pod["metadata"]["name"] == name)
    return pod


def selected(selector: str, labels: dict[str, str]) -> bool:
    _, key, value = selector.split("=")
    return labels.get(key) == value


def publish_names() -> None:
    lines = [f"{pod['address']} {pod['host']}\n" for pod in running() if "host" in pod]
    lines += [f"{pod['address']} ftqueue-client\n" for pod in running() if "host" in pod][:1]
    with (STATE / "hosts").open("r+") as hosts:
        hosts.write("127.0.0.1 localhost\n" + "".join(lines))
        hosts.truncate()


def source_of(pod: Manifest, volume: Manifest) -> Path:
    """Returns the directory of a volume, which belongs to the pod's fsGroup."""
    group = pod["spec"]["securityContext"]["fsGroup"]
    if "persistentVolumeClaim" in volume:
        claim = STATE / "volumes" / str(volume["persistentVolumeClaim"]["claimName"])
        if not claim.exists():
            assert "host" in pod, f"there is no claim {claim.name}"
            shell('install -d -m 2775 -g "$1" "$2"', group, claim)
        return claim
    source = volume.get("secret") or volume["configMap"]
    copy = home(pod) / str(volume["name"])
    shutil.copytree(STATE / "objects" / source.get("secretName", source.get("name")), copy)
    shell('chgrp -R "$1" "$2"; chmod "$3" "$2"/*', group, copy, format(source.get("defaultMode", 0o644), "o"))
    return copy


def variables_of(pod: Manifest) -> dict[str, str]:
    variables = dict(IMAGE_VARIABLES)
    for variable in pod["spec"]["containers"][0].get("env", []):
        source = variable.get("valueFrom", {})
        if "fieldRef" in source:
            variables[variable["name"]] = pod["metadata"]["labels"][source["fieldRef"]["fieldPath"].split("'")[1]]
        elif "configMapKeyRef" in source:
            file = STATE / "objects" / source["configMapKeyRef"]["name"] / source["configMapKeyRef"]["key"]
            if file.exists():
                variables[variable["name"]] = file.read_text()
        else:
            variables[variable["name"]] = variable["value"]
    return variables


def inside(pod: Manifest, command: list[str]) -> list[str]:
    """Returns the words that run a command in the pod."""
    user = pod["spec"]["securityContext"]
    return [
        *("nsenter", f"--net=/run/netns/{pod['metadata']['name']}"),
        *("chroot", f"--userspec={user['runAsUser']}:{user['runAsGroup']}", str(home(pod) / "root")),
        *("env", "-i", "-C", pod["spec"]["containers"][0].get("workingDir", "/var/lib/ftqueue")),
        *(f"{name}={value}" for name, value in variables_of(pod).items()),
        *command,
    ]


def start(pod: Manifest) -> None:
    name, container = pod["metadata"]["name"], pod["spec"]["containers"][0]
    known = STATE / "addresses" / name
    if not known.exists():
        known.write_text(str(2 + len(list(known.parent.iterdir()))))
    pod["address"] = f"10.244.0.{known.read_text()}"
    shell(
        """
        mkdir -p "$1"/{changes,work,root}
        cd "$1"
        mount -t overlay -o lowerdir=/,upperdir=changes,workdir=work none root
        mount -t proc none root/proc
        mount -t tmpfs none root/tmp
        mount --rbind /dev root/dev
        mount --bind /etc/hosts root/etc/hosts
        mkdir -p root/opt/ftqueue
        mount --bind ../../distribution root/opt/ftqueue
        ip netns add "$2"
        ip link add "pod${3##*.}" master pods up type veth peer name eth0 netns "$2"
        ip -n "$2" addr add "$3/24" dev eth0
        ip -n "$2" link set eth0 up
        ip -n "$2" link set lo up
        """,
        home(pod),
        name,
        pod["address"],
    )
    volumes = {volume["name"]: volume for volume in pod["spec"]["volumes"]}
    for mount in container["volumeMounts"]:
        shell(
            'if [ -d "$1" ]; then mkdir -p "$2"; else install -D /dev/null "$2"; fi; mount --bind "$1" "$2"',
            source_of(pod, volumes[mount["name"]]) / mount.get("subPath", ""),
            f"{home(pod)}/root{mount['mountPath']}",
        )
    (home(pod) / "pod.json").write_text(json.dumps(pod))
    publish_names()
    with (home(pod) / "log").open("w") as log:
        keeper = subprocess.Popen(
            [sys.executable, __file__, "keep", name],
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            start_new_session=True,
        )
    (home(pod) / "pid").write_text(str(keeper.pid))


def keep(pod: Manifest) -> None:
    """Starts the container again and again, each time with the config maps of that moment."""
    command = pod["spec"]["containers"][0]["command"]
    assert command[:2] == ["tini", "--"]
    while True:
        print("the container has ended with", subprocess.call(inside(pod, command[2:])), flush=True)
        time.sleep(RESTART_SECONDS)


def stop(pod: Manifest) -> None:
    name = pod["metadata"]["name"]
    hook = pod["spec"]["containers"][0].get("lifecycle", {}).get("preStop")
    if hook:
        subprocess.run(inside(pod, hook["exec"]["command"]), capture_output=True, check=False)
    os.killpg(int((home(pod) / "pid").read_text()), signal.SIGTERM)
    while subprocess.check_output(["ip", "netns", "pids", name]):
        time.sleep(0.1)
    shell(
        'ip link del "pod${3##*.}"; ip netns del "$2"; umount -R "$1/root" && rm -r "$1"',
        home(pod),
        name,
        pod["address"],
    )


def delete(pods: list[Manifest]) -> None:
    with ThreadPoolExecutor() as threads:
        list(threads.map(stop, pods))
    publish_names()


def await_ready(pod: Manifest) -> None:
    container = pod["spec"]["containers"][0]
    if "readinessProbe" in container:
        probe = container["readinessProbe"]["httpGet"]
        (port,) = (port["containerPort"] for port in container["ports"] if port["name"] == probe["port"])
        url = f"{probe['scheme']}://{pod['address']}:{port}{probe['path']}"
        while subprocess.call(["curl", "--noproxy", "*", "-fsk", "-o", os.devnull, url]) != 0:
            time.sleep(1)


def main(words: list[str]) -> int:
    match words:
        case ["begin", distribution]:
            begin(distribution)
        case ["keep", name]:
            keep(named(name))
        case ["create", "configmap", name, *options] | ["create", "secret", "generic", name, *options]:
            create(name, options)
        case ["delete", "configmap", name, *options]:
            shutil.rmtree(STATE / "objects" / name, ignore_errors=options == ["--ignore-not-found"])
        case ["apply", "-f", file]:
            for pod in pods_of(file):
                start(pod)
        case ["delete", "-f", file]:
            delete([named(pod["metadata"]["name"]) for pod in pods_of(file)])
        case ["delete", "statefulset", selector, "--cascade=foreground"]:
            delete([pod for pod in running() if selected(selector, pod.get("setLabels", {}))])
        case ["wait", "--for=condition=Ready", "pod", selector, _]:
            pods = [pod for pod in running() if selected(selector, pod["metadata"]["labels"])]
            assert pods, "no pod matches"
            for pod in pods:
                await_ready(pod)
        case ["exec", "-i", name, "--", *command]:
            return subprocess.call(inside(named(name), command))
        case ["exec", name, "--", *command]:
            return subprocess.call(inside(named(name), command), stdin=subprocess.DEVNULL)
        case ["logs", name]:
            print((home(named(name)) / "log").read_text())
        case _:
            raise SystemExit(f"the stand-in has no 'kubectl {' '.join(words)}'")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
