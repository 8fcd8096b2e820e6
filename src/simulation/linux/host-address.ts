import { hashUnits } from '../engine/random.ts';

/**
 * Returns a machine's IP address from its name, such as 172.18.0.6 for `node-3`. Other numbered names get a network for
 * their prefix (172.20–172.31), so `gpu-1` differs from `node-1`. Names without a number hash into 172.19.0.0/16.
 */
export function hostAddress(machineName: string): string {
  if (machineName === 'control-plane') return '172.18.0.2';
  const [, kind = '', digits] = /^([a-z-]*?)(\d{1,5})$/.exec(machineName) ?? [];
  if (digits === undefined) {
    const hash = hashUnits(machineName);
    return `172.19.${(hash >>> 8) & 255}.${hash & 255}`;
  }
  if (kind === 'control-plane-') return `172.18.255.${Number(digits) & 255}`;
  const index = Number(digits) + 3;
  return `172.${kind === 'node-' ? 18 : 20 + (hashUnits(kind) % 12)}.${(index >> 8) & 255}.${index & 255}`;
}
