import { Support } from '../../contracts/support.ts';

/** Source: minikube.sigs.k8s.io/docs/commands/start. */
export const startFlagSupport = new Support({
  title: 'minikube start flags',
  label: (name) => `minikube start ${name}`,
  implemented: '--addons -n --nodes',
  inert: `-d --driver --vm --vm-driver --force --delete-on-failure --wait --wait-timeout --cache-images --preload
    --embed-certs --keep-context --interactive --install-addons --insecure-registry --registry-mirror --base-image
    --image-repository --image-mirror-country --iso-url --no-vtx-check --native-ssh --hyperv-* --hyperkit-* --kvm-*
    --host-* --docker-* -b --bootstrapper --alsologtostderr --logtostderr -v --v --network --network-plugin --cni
    --enable-default-cni --rootless`,
  noted: {
    '--cpus -m --memory --disk-size -c --container-runtime --kubernetes-version':
      'the cluster keeps the setting that it has under "Build a cluster"',
    '-p --profile': 'every profile is the same cluster',
    '--extra-config --feature-gates': "edit the component's configuration after `minikube ssh`",
    [`--mount* --ports --listen-address --apiserver-* --dns-domain --service-cluster-ip-range --subnet --static-ip
      --namespace --ha -g --gpus --extra-disks --cert-expiration`]: 'it has no effect',
  },
  unsupported: { '--no-kubernetes --download-only --dry-run -o --output': 'run the command without it' },
});
