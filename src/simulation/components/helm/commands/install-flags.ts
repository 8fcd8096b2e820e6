import { bool, duration, type Flag, int, optional, strings, text, texts } from '../../kubectl/arguments/flags.ts';
import { boolFlags } from '../flags.ts';
import { chartFlags, valueFlags } from './inputs.ts';
import { outputFlag } from './output.ts';

const dryRun = optional('dry-run', 'client');
const hookFlags = [bool('no-hooks'), duration('timeout', '5m0s'), optional('wait', 'watcher')];
const applyFlags = [
  ...hookFlags,
  dryRun,
  ...boolFlags('wait-for-jobs force-conflicts force-replace'),
  { ...bool('force'), deprecated: 'use --force-replace instead' },
];
const updateFlags = [bool('cleanup-on-fail'), int('history-max', 10), text('server-side', undefined, 'auto')];
const printFlags = [...boolFlags('hide-notes hide-secret render-subchart-notes'), outputFlag];
const deployFlags = [
  ...valueFlags,
  ...chartFlags,
  ...applyFlags,
  ...boolFlags(`create-namespace dependency-update rollback-on-failure take-ownership skip-crds skip-schema-validation
    disable-openapi-validation enable-dns`),
  { ...bool('atomic'), deprecated: 'use --rollback-on-failure instead' },
  text('description'),
  text('post-renderer'),
  texts('post-renderer-args'),
  strings('labels', 'l'),
];

/** What `install` and `template` share. */
export const newReleaseFlags: readonly Flag[] = [
  ...deployFlags,
  bool('generate-name', 'g'),
  text('name-template'),
  bool('replace'),
  bool('server-side', undefined, true),
];
export const installFlags: readonly Flag[] = [...newReleaseFlags, ...printFlags];
export const upgradeFlags: readonly Flag[] = [
  ...deployFlags,
  ...updateFlags,
  ...printFlags,
  bool('install', 'i'),
  ...boolFlags('reuse-values reset-values reset-then-reuse-values'),
];
export const rollbackFlags: readonly Flag[] = [...applyFlags, ...updateFlags];
export const uninstallFlags: readonly Flag[] = [
  ...hookFlags,
  ...boolFlags('dry-run keep-history ignore-not-found'),
  text('cascade'),
  text('description'),
];

export const lenientRollbackFlags: readonly Flag[] = [...updateFlags, optional('server-side', 'true', 'auto')];
export const lenientDeployFlags: readonly Flag[] = [...lenientRollbackFlags, ...printFlags];
export const lenientUninstallFlags: readonly Flag[] = [dryRun];
