import type { Command } from './command.ts';
import { apiResources, apiVersions } from './commands/api-resources.ts';
import { auth } from './commands/auth/auth.ts';
import { autoscale } from './commands/autoscale.ts';
import { clusterInfo } from './commands/cluster-info.ts';
import { config } from './commands/config/config.ts';
import { certificate } from './commands/certificate.ts';
import { attach } from './commands/attach.ts';
import { debug } from './commands/debug/debug.ts';
import { portForward } from './commands/port-forward.ts';
import { cp } from './commands/cp.ts';
import { alpha, completion, options, plugin } from './commands/small.ts';
import { proxy } from './commands/proxy.ts';
import { describe } from './commands/describe.ts';
import { diff } from './commands/diff.ts';
import { edit } from './commands/edit.ts';
import { events } from './commands/events.ts';
import { exec } from './commands/exec.ts';
import { explain } from './commands/explain.ts';
import { kustomizeCommand } from './commands/kustomize.ts';
import { replace } from './commands/replace.ts';
import { set } from './commands/set/set.ts';
import { top } from './commands/top.ts';
import { version } from './commands/version.ts';
import { wait } from './commands/wait.ts';

export { helpOf } from './help/help.ts';

/** The verbs that are loaded when one of them is first used. */
export const rareCommands: readonly Command[] = [
  alpha,
  apiResources,
  apiVersions,
  attach,
  auth,
  autoscale,
  certificate,
  clusterInfo,
  completion,
  config,
  cp,
  debug,
  describe,
  diff,
  edit,
  events,
  exec,
  explain,
  kustomizeCommand,
  options,
  plugin,
  portForward,
  proxy,
  replace,
  set,
  top,
  version,
  wait,
];
