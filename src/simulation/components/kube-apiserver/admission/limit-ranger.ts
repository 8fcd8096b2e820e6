import type { LimitRange } from 'kubernetes-types/core/v1.d.ts';
import { forbidden, type Status } from '../../../apimachinery/status.ts';
import {
  type AdmissionPlugin,
  type AdmissionRequest,
  type AdmissionWorld,
  nameForRefusal,
  resizesPod,
  writesPods,
} from './plugin.ts';
import { apiFeaturesModule } from '../lazy.ts';

/**
 * Applies the default requests and limits from the namespace's LimitRanges, and rejects values outside their bounds.
 * Source: kubernetes v1.32 plugin/pkg/admission/limitranger/admission.go.
 */
export function limitRanger(world: AdmissionWorld): AdmissionPlugin {
  const rangesFor = (request: AdmissionRequest): readonly LimitRange[] =>
    world.list('', 'limitranges', request.namespace) as unknown as readonly LimitRange[];
  return {
    name: 'LimitRanger',
    admit: (request) => {
      if (request.operation !== 'CREATE' || !writesPods(request) || request.object === undefined) return request.object;
      const ranges = rangesFor(request);
      return ranges.length === 0 ? request.object : ranges.reduce(apiFeaturesModule.get().withDefaults, request.object);
    },
    validate: (request) => {
      if (!isLimited(request)) return undefined;
      for (const range of rangesFor(request)) {
        const complaints = (range.spec?.limits ?? []).flatMap((limit) =>
          apiFeaturesModule.get().complaintsAbout(request, limit),
        );
        if (complaints.length > 0) return refuse(request, complaints);
      }
      return undefined;
    },
  };
}

/** Limits apply to pods on creation and resize, and to PVCs on every write. */
function isLimited(request: AdmissionRequest): boolean {
  if (resizesPod(request)) return true;
  if (
    request.object === undefined ||
    request.old?.metadata.deletionTimestamp !== undefined ||
    request.group !== '' ||
    request.subresource !== ''
  )
    return false;
  if (request.resource === 'pods') return request.operation === 'CREATE';
  return request.resource === 'persistentvolumeclaims' && request.operation !== 'DELETE';
}

function refuse(request: AdmissionRequest, complaints: readonly string[]): Status {
  const why = complaints.length === 1 ? complaints[0] : `[${complaints.join(', ')}]`;
  return forbidden('', request.resource, nameForRefusal(request), why);
}
