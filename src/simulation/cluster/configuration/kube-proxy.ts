import { ipvsSchedulers } from '../../../protocol/scenarios/topology.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import type { Flags } from './flags.ts';
import { StartError } from './messages.ts';
import type { Settings } from './settings-file.ts';

const MODES = ['', 'iptables', 'ipvs', 'nftables'];

/**
 * Returns kube-proxy's flags with `proxy-mode` and `ipvs-scheduler` set to what it uses. With `--config`, the file
 * replaces those flags. Throws `StartError`.
 */
export function withProxySettings(flags: Flags, file: Settings | undefined, onNote: (note: string) => void): Flags {
  const mode = (file ? file.get('mode') : flags.get('proxy-mode')) ?? '';
  let scheduler = (file ? file.get('ipvs.scheduler') : flags.get('ipvs-scheduler')) ?? '';
  if (!MODES.includes(mode))
    throw new StartError(
      `failed validate: KubeProxyConfiguration.Mode: Invalid value: "${mode}": must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])`,
    );
  if (scheduler !== '' && !ipvsSchedulers.some((one) => one === scheduler)) {
    onNote(notSimulatedNote(`the IPVS scheduler ${scheduler}`, 'kube-proxy uses rr'));
    scheduler = 'rr';
  }
  return new Map([...flags, ['proxy-mode', mode], ['ipvs-scheduler', scheduler]]);
}
