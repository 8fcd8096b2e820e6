import type { ObjectRecord } from '../../protocol/index.ts';

/** The UID by which events refer to an object. For a mirror pod, it's that of the static pod. */
export const eventUidOf = ({ object: { metadata } }: ObjectRecord): string =>
  metadata.annotations?.['kubernetes.io/config.mirror'] ?? metadata.uid!;
