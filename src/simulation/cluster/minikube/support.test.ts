import { expect, test } from 'vitest';
import { splitNames } from '../../contracts/support.ts';
import { globalFlagSupport } from './support.ts';
import { commands } from './tool.ts';

/** From `minikube COMMAND [SUBCOMMAND] --help`, v1.38.1. */
const REAL_FLAGS = {
  start: `--addons --apiserver-ips --apiserver-name --apiserver-names --apiserver-port --auto-pause-interval
    --auto-update-drivers --base-image --binary-mirror --cache-images --cert-expiration --cni -c
    --container-runtime --cpus --cri-socket --delete-on-failure --disable-coredns-log --disable-driver-mounts
    --disable-metrics --disable-optimizations --disk-size --dns-domain --dns-proxy --docker-env --docker-opt
    --download-only -d --driver --dry-run --embed-certs --extra-config --extra-disks --feature-gates --force
    --force-systemd -g --gpus --ha --host-dns-resolver --host-only-cidr --host-only-nic-type
    --hyperkit-vpnkit-sock --hyperkit-vsock-ports --hyperv-external-adapter --hyperv-use-external-switch
    --hyperv-virtual-switch --image-mirror-country --image-repository --insecure-registry --install-addons
    --interactive --iso-url --keep-context --kubernetes-version --kvm-gpu --kvm-hidden --kvm-network
    --kvm-numa-count --kvm-qemu-uri --listen-address -m --memory --mount --mount-9p-version --mount-gid
    --mount-ip --mount-msize --mount-options --mount-port --mount-string --mount-type --mount-uid --namespace
    --nat-nic-type --native-ssh --network --nfs-share --nfs-shares-root --no-kubernetes --no-vtx-check -n
    --nodes -o --output --ports --preload --preload-source --qemu-firmware-path --registry-mirror --rosetta
    --service-cluster-ip-range --socket-vmnet-client-path --socket-vmnet-path --ssh-ip-address --ssh-key
    --ssh-port --ssh-user --static-ip --subnet --trace --uuid --vm --wait --wait-timeout`,
  stop: `--all --cancel-scheduled --keep-context-active -o --output --schedule`,
  delete: `--all -o --output --purge`,
  status: `-f --format -l --layout -n --node -o --output -w --watch`,
  service: `--all --https --interval -n --namespace --url --wait -o --output`,
  node: `--control-plane --delete-on-failure --worker`,
  addons: `-d --docs -o --output --force --images --refresh --registries`,
  image: `--daemon --overwrite --pull --remote --format --all --build-env --build-opt -f --file -n --node --push -t
    --tag`,
  ip: `-n --node`,
  ssh: `--native-ssh -n --node`,
  tunnel: `--bind-address -c --cleanup`,
  'docker-env': `--no-proxy -o --output --shell --ssh-add --ssh-host -u --unset`,
  version: `--components -o --output --short`,
  profile: `-d --detailed -l --light -o --output`,
};

test.each(Object.entries(REAL_FLAGS))('every flag of minikube %s is declared', (command, flags) => {
  expect(commands.get(command)![1]!.undeclared(splitNames(flags))).toEqual([]);
});

test('every flag in `minikube options` is declared', () => {
  const flags = `--add_dir_header --alsologtostderr -b --bootstrapper -h --help --log_backtrace_at --log_dir --log_file
    --log_file_max_size --logtostderr --one_output -p --profile --rootless --skip-audit --skip_headers
    --skip_log_headers --stderrthreshold --user -v --v --vmodule`;
  expect(globalFlagSupport.undeclared(splitNames(flags))).toEqual([]);
});
