import { normalize } from '../../components/containerd/image-name.ts';
import type { FindImageOverride, ImageOverride } from '../../contracts/image-overrides.ts';

/** What runs instead of an image that the user has declared to work. */
export interface StandIn extends ImageOverride {
  readonly startupSeconds: number;
}

/** The stand-ins that are turned on, by the image's full name. */
export type StandIns = Map<string, StandIn>;

export const findStandIn =
  (standIns: StandIns): FindImageOverride =>
  (image) =>
    standIns.size > 0 ? standIns.get(normalize(image)) : undefined;

/** Lists the start-up times for the page, which reads them from the registry's inspection. */
export function inspectStandIns(standIns: StandIns): { readonly standIns?: Record<string, number> } {
  const times = [...standIns].map(([image, { startupSeconds }]) => [image, startupSeconds] as const);
  return times.length > 0 ? { standIns: Object.fromEntries(times) } : {};
}
