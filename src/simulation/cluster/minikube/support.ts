import { Support, type SupportDeclaration } from '../../contracts/support.ts';

const WITHOUT = 'run the command without it';
const TEXT_ONLY = { '-o --output': WITHOUT };

/** A command's flags include those of its subcommands. Source: `minikube COMMAND --help`, v1.38.1. */
const flagsOf = (command: string, flags: Omit<SupportDeclaration, 'title'>): Support =>
  new Support({ title: `minikube ${command} flags`, label: (name) => `minikube ${command} ${name}`, ...flags });

/** Source: `minikube options`, v1.38.1. */
export const globalFlagSupport = new Support({
  title: 'minikube global flags',
  implemented: '-h --help -p --profile',
  inert: `--add_dir_header --alsologtostderr -b --bootstrapper --log_* --logtostderr --one_output --rootless --skip-audit
    --skip_headers --skip_log_headers --stderrthreshold --user -v --v --vmodule`,
});

export const startFlagSupport = flagsOf('start', {
  implemented: '--addons --cni -n --nodes --keep-context --namespace',
  inert: `-d --driver --vm --vm-driver --force --delete-on-failure --wait --wait-timeout --cache-images --preload
    --embed-certs --interactive --install-addons --insecure-registry --registry-mirror --base-image --image-repository
    --image-mirror-country --iso-url --no-vtx-check --native-ssh --hyperv-* --hyperkit-* --kvm-* --host-* --docker-*
    --network --network-plugin --enable-default-cni --auto-update-drivers --binary-mirror --disable-coredns-log
    --disable-driver-mounts --dns-proxy --force-systemd --nat-nic-type --preload-source --qemu-firmware-path --rosetta
    --socket-vmnet-* --ssh-* --uuid`,
  noted: {
    '--cpus -m --memory --disk-size -c --container-runtime --cri-socket --kubernetes-version':
      'the cluster keeps the setting that it has under "Build a cluster"',
    '--extra-config --feature-gates': "edit the component's configuration after `minikube ssh`",
    [`--mount* --ports --listen-address --apiserver-* --dns-domain --service-cluster-ip-range --subnet --static-ip --ha
      -g --gpus --extra-disks --cert-expiration --auto-pause-interval --disable-metrics --disable-optimizations
      --nfs-share --nfs-shares-root --trace`]: 'it has no effect',
  },
  unsupported: { '--no-kubernetes --download-only --dry-run -o --output': WITHOUT },
});

export const stopFlagSupport = flagsOf('stop', {
  implemented: '--all --keep-context-active',
  unsupported: { ...TEXT_ONLY, '--schedule --cancel-scheduled': 'run `sleep SECONDS && minikube stop &`' },
});

export const deleteFlagSupport = flagsOf('delete', { implemented: '--all', inert: '--purge', unsupported: TEXT_ONLY });

export const statusFlagSupport = flagsOf('status', {
  implemented: '-f --format -n --node -o --output',
  unsupported: { '-l --layout': WITHOUT, '-w --watch': 'run `watch minikube status`' },
});

export const serviceFlagSupport = flagsOf('service', {
  implemented: '--all --format --https -n --namespace --url',
  inert: '--interval --wait',
  unsupported: TEXT_ONLY,
});

export const tunnelFlagSupport = flagsOf('tunnel', { implemented: '', inert: '-c --cleanup --bind-address' });

export const nodeFlagSupport = flagsOf('node', {
  implemented: '--worker',
  inert: '--delete-on-failure',
  unsupported: { '--control-plane': 'choose several control plane nodes under "Build a cluster"' },
});

export const addonsFlagSupport = flagsOf('addons', {
  implemented: '',
  inert: '--force --refresh',
  noted: { '-d --docs --images --registries': 'it has no effect' },
  unsupported: TEXT_ONLY,
});

export const imageFlagSupport = flagsOf('image', {
  implemented: '--all --daemon -f --file --pull --remote -t --tag',
  noted: { '-n --node': 'every node gets the image', '--format': 'only the names are listed' },
  inert: '--overwrite',
  unsupported: {
    '--build-env --build-opt --push': 'use `docker build`, and then `minikube image load` or `docker push`',
  },
});

export const ipFlagSupport = flagsOf('ip', { implemented: '-n --node' });

export const sshFlagSupport = flagsOf('ssh', { implemented: '-n --node', inert: '--native-ssh' });

export const dockerEnvFlagSupport = flagsOf('docker-env', {
  implemented: '-u --unset',
  inert: '--no-proxy --shell --ssh-add --ssh-host',
  unsupported: TEXT_ONLY,
});

export const profileFlagSupport = flagsOf('profile', {
  implemented: '',
  noted: { '-d --detailed -l --light': 'it has no effect' },
  unsupported: TEXT_ONLY,
});

export const versionFlagSupport = flagsOf('version', {
  implemented: '--short',
  unsupported: { '--components -o --output': WITHOUT },
});
