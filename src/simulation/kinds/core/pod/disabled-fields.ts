import type { Container, PodSecurityContext, PodSpec, Volume } from 'kubernetes-types/core/v1.d.ts';
import { changeField, mapSame, withField } from '../../fill.ts';

interface LaterSecurityContext extends PodSecurityContext {
  readonly seLinuxChangePolicy?: string;
  readonly supplementalGroupsPolicy?: string;
}

interface LaterSpec extends PodSpec {
  readonly resources?: unknown;
}

/**
 * Drops the fields of feature gates that are off by default: InPlacePodVerticalScaling, PodLevelResources,
 * UserNamespacesSupport, SupplementalGroupsPolicy, SELinuxChangePolicy, DynamicResourceAllocation, ImageVolume and
 * ProcMountType. Source: kubernetes v1.32 pkg/api/pod/util.go, dropDisabledFields.
 */
export function withoutDisabledFields(spec: PodSpec): PodSpec {
  let result: PodSpec = withField(spec as LaterSpec, 'resources', undefined);
  result = withField(result, 'hostUsers', undefined);
  result = withField(result, 'resourceClaims', undefined);
  result = changeField(result, 'securityContext', (context) =>
    withField(
      withField(context as LaterSecurityContext, 'seLinuxChangePolicy', undefined),
      'supplementalGroupsPolicy',
      undefined,
    ),
  );
  result = changeField(result, 'volumes', (volumes) => mapSame(volumes, withoutImage));
  for (const list of ['initContainers', 'containers', 'ephemeralContainers'] as const) {
    result = changeField(
      result,
      list,
      (containers) => mapSame<Container>(containers as Container[], ofContainer) as never,
    );
  }
  return result;
}

const withoutImage = (volume: Volume): Volume => withField(volume as Volume & { image?: unknown }, 'image', undefined);

function ofContainer(container: Container): Container {
  const result = changeField(withField(container, 'resizePolicy', undefined), 'resources', (resources) =>
    withField(resources, 'claims', undefined),
  );
  return changeField(result, 'securityContext', (context) => changeField(context, 'procMount', () => 'Default'));
}
