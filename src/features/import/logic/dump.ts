import { isReady } from '../../../read-cluster/objects.ts';
import { controllerOf } from '../../../simulation/apimachinery/meta.ts';
import { isKind } from '../../../simulation/cluster/commands/import-objects.ts';
import type { Found } from './read.ts';

/**
 * Whether an object records a cluster's state, which manifests can't have: a Node, or a pod that a controller made or
 * that wasn't Ready. A `uid` or a `status` alone only shows that a manifest was exported, and kubectl applies those.
 */
export const isDumped = ({ object }: Found): boolean =>
  isKind(object, 'Node') ||
  (isKind(object, 'Pod') && Boolean(object.status?.phase) && (Boolean(controllerOf(object)) || !isReady(object)));
