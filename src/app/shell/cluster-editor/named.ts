import {
  emptyCluster,
  freshSession,
  IMPLIED_VERSION,
  onVersion,
  idleShop,
  livePresetIds,
  livePresets,
  plainShop,
  shop,
  type SessionFile,
  versionNamed,
} from '../../../protocol/index.ts';
import { presetIds, presetOf } from './presets.ts';

function presetNamed(name: string): SessionFile | undefined {
  if (name === 'live-shop') return shop;
  if (name === 'demo') return idleShop;
  if (name === 'shop') return plainShop;
  const live = livePresetIds.find((known) => known === name);
  if (live) return livePresets[live];
  if (name === 'empty') return freshSession('1', emptyCluster);
  const id = presetIds.find((known) => known === name);
  return id && freshSession('1', presetOf(id));
}

/**
 * Returns a new session for a preset link such as `#start=shop`, `#start=empty` or `#start=three@1.37`, or undefined
 * for an unknown name or version. `empty` is the demo shop's cluster without the shop. Like every link that names no
 * Kubernetes version, `#start=three` runs as 1.32.
 */
export function sessionNamed(hash: string): SessionFile | undefined {
  const [name = '', ...rest] = hash.slice(hash.indexOf('=') + 1).split('@');
  const session = presetNamed(name);
  const version = rest.length === 0 ? IMPLIED_VERSION : versionNamed(rest.join('@'));
  return session && version && { ...session, topology: onVersion(session.topology, version) };
}
