import { textOf } from '../../../apimachinery/go-template/format.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import type { Process } from '../../../engine/index.ts';
import { compareForUninstall } from '../chart/manifests.ts';
import { type Helm, isLenient, note } from '../command.ts';
import { fail, messageOf } from '../error.ts';
import { waits } from './deploy.ts';
import { runHooks } from './hooks.ts';
import { deleteResource, idOf, policyOf, type Resource, resourcesIn } from './resources.ts';
import { deleteRevision, type Release, saveRevision, supersede } from './storage.ts';
import { deletion, waitFor } from './wait.ts';

const cascades = new Map(Object.entries({ foreground: 'Foreground', orphan: 'Orphan' } as const));

/** Returns the objects that were deleted, and those that the policy `keep` protects. */
function* deleteObjects(helm: Helm, resources: readonly Resource[]): Process<Record<'deleted' | 'kept', Resource[]>> {
  const [deleted, kept] = [[] as Resource[], [] as Resource[]];
  for (const resource of resources.toSorted((a, b) => compareForUninstall(a.mapping.kind, b.mapping.kind))) {
    const policy = policyOf(resource.object);
    if (policy === undefined) deleted.push(resource);
    else if (textOf(policy).trim().toLowerCase() === 'keep') kept.push(resource);
    else note(helm, `${idOf(resource)} stays, because Helm skips an object with any helm.sh/resource-policy.`);
  }
  for (const resource of deleted) yield* deleteResource(helm, resource, cascades.get(helm.flags.text('cascade')));
  return { deleted, kept };
}

/**
 * Deletes the latest revision's objects, and the history. Returns the objects that a resource policy keeps. Throws
 * HelmError, but finishes first if only the wait or a post-delete hook fails. Source: helm pkg/action/uninstall.go.
 */
export function* removeRelease(helm: Helm, history: readonly Release[]): Process<Resource[]> {
  const { flags } = helm;
  const release = history.at(-1)!;
  const { info } = release;
  if (info.status === 'uninstalled') {
    if (!flags.bool('keep-history')) for (const old of history) yield* deleteRevision(helm, old);
    else if (!isLenient(helm)) fail(`the release named "${release.name}" is already deleted`);
    return [];
  }
  const resources = yield* resourcesIn(helm, release.manifest);
  if (isLenient(helm)) yield* runHooks(helm, release, 'pre-delete');
  [info.status, info.description] = ['uninstalling', 'Deletion in progress (or silently failed)'];
  info.deleted = formatTime(helm.session.nowUs);
  yield* saveRevision(helm, release);
  if (!isLenient(helm)) yield* runHooks(helm, release, 'pre-delete');
  const { deleted, kept } = yield* deleteObjects(helm, resources);
  const problems: string[] = [];
  for (const step of [
    ...(waits(helm) ? [waitFor(helm, deleted, deletion)] : []),
    runHooks(helm, release, 'post-delete'),
  ]) {
    try {
      yield* step;
    } catch (error) {
      problems.push(messageOf(error));
    }
  }
  [info.status, info.description] = ['uninstalled', flags.text('description') || 'Uninstallation complete'];
  for (const old of history) {
    if (!flags.bool('keep-history')) yield* deleteRevision(helm, old);
    else if (old === release) yield* saveRevision(helm, old);
    else if (old.info.status === 'deployed') yield* supersede(helm, old);
  }
  if (problems.length > 0) fail(`uninstallation completed with ${problems.length} error(s): ${problems.join('; ')}`);
  return kept;
}
