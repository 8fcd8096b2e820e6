import { compareStrings } from '../../../apimachinery/equality.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import type { Process } from '../../../engine/index.ts';
import type { Hook } from '../chart/manifests.ts';
import type { Helm } from '../command.ts';
import { fail, messageOf } from '../error.ts';
import { applyResource, deleteResource, resourcesIn } from './resources.ts';
import type { Release } from './storage.ts';
import { completion, deletion, waitFor } from './wait.ts';

function* deleteOn(helm: Helm, hook: Hook, policy: string): Process<void> {
  const policies = hook.delete_policies?.length ? hook.delete_policies : ['before-hook-creation'];
  if (!policies.includes(policy) || hook.kind === 'CustomResourceDefinition') return;
  const resources = yield* resourcesIn(helm, hook.manifest);
  for (const resource of resources) yield* deleteResource(helm, resource);
  yield* waitFor(helm, resources, deletion);
}

/**
 * Runs an event's hooks one at a time, by weight and name, and records their results in the release. Throws HelmError
 * at the first failure. `beforeCleanup` runs while their pods still exist. Source: helm.sh/docs/topics/charts_hooks.
 */
export function* runHooks(helm: Helm, release: Release, event: string, beforeCleanup?: Process<void>): Process<void> {
  const hooks = release.hooks
    .filter(({ events }) => events.includes(event) && !helm.flags.bool('no-hooks'))
    .sort((a, b) => (a.weight ?? 0) - (b.weight ?? 0) || compareStrings(a.name, b.name));
  const ran: Hook[] = [];
  let problem: string | undefined;
  for (const hook of hooks) {
    yield* deleteOn(helm, hook, 'before-hook-creation');
    const started_at = formatTime(helm.session.nowUs);
    try {
      const resources = yield* resourcesIn(helm, hook.manifest);
      for (const resource of resources) yield* applyResource(helm, release, resource);
      yield* waitFor(helm, resources, completion);
    } catch (error) {
      problem = messageOf(error);
    }
    hook.last_run = {
      started_at,
      completed_at: formatTime(helm.session.nowUs),
      phase: problem ? 'Failed' : 'Succeeded',
    };
    ran.unshift(hook);
    if (problem) break;
  }
  if (beforeCleanup) yield* beforeCleanup;
  for (const hook of ran) yield* deleteOn(helm, hook, `hook-${hook.last_run.phase.toLowerCase()}`);
  if (problem)
    fail(
      event.endsWith('-install')
        ? `failed ${event}: ${problem}`
        : event.endsWith('-upgrade')
          ? `${event} hooks failed: ${problem}`
          : problem,
    );
}
