import type { KubernetesVersion } from '../../versions/index.ts';
import type { ByField } from './descriptions.ts';
import later from './generated/later-descriptions.json' with { type: 'json' };

/** By version, the documentation that it adds or changes. */
export const changes: Partial<
  Record<KubernetesVersion, { descriptions: ByField<string>; required: ByField<boolean> }>
> = later;
