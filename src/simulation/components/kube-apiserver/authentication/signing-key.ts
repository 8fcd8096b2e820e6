import type { Machine, RandomSource, RandomStream } from '../../../engine/index.ts';

/** The path of the service account signing key. kube-controller-manager on the same machine reads it too. */
const SIGNING_KEY_FILE = '/etc/kubernetes/pki/sa.key';

/** Returns the key from the machine's disk, creating it if needed, so that tokens survive restarts. */
export function signingKey(machine: Machine, random: RandomStream): string {
  const found = machine.disk.get(SIGNING_KEY_FILE);
  if (typeof found === 'string') return found;
  const key = Array.from({ length: 8 }, () => random.uint32().toString(16).padStart(8, '0')).join('');
  machine.disk.set(SIGNING_KEY_FILE, key);
  return key;
}

/**
 * Gives all control plane machines the same key, as `kubeadm init --upload-certs` does, so that each API server accepts
 * the others' tokens.
 */
export function shareSigningKey([first, ...others]: readonly Machine[], random: RandomSource): void {
  const key = signingKey(first, random.stream('kube-apiserver/sa-key'));
  for (const { disk } of others) disk.set(SIGNING_KEY_FILE, key);
}
