import type { KubectlContext } from '../../components/kubectl/index.ts';

type Leniency = Readonly<
  Record<
    | 'ignoresApiServices'
    | 'ignoresCertificateExpiry'
    | 'ignoresKubectlSettings'
    | 'skipsKustomizeFields'
    | 'leavesKubectlRunning'
    | 'ignoresManifestSelector'
    | 'dropsFlagValues'
    | 'misreadsTemplates'
    | 'ignoresWriteErrors',
    boolean
  >
>;

export type KubectlLeniency = Partial<Pick<Leniency, 'ignoresApiServices'>> &
  Pick<
    KubectlContext,
    | 'ignoresCertificateExpiry'
    | 'ignoresSettings'
    | 'skipsKustomizeFields'
    | 'leavesKubectlRunning'
    | 'ignoresManifestSelector'
    | 'dropsFlagValues'
    | 'misreadsTemplates'
    | 'ignoresWriteErrors'
  >;

/** The earlier behaviors that kubectl has when a shell runs it. */
export const kubectlLeniency = (leniency: Leniency): KubectlLeniency => ({
  ignoresApiServices: leniency.ignoresApiServices,
  ignoresCertificateExpiry: leniency.ignoresCertificateExpiry,
  ignoresSettings: leniency.ignoresKubectlSettings,
  skipsKustomizeFields: leniency.skipsKustomizeFields,
  leavesKubectlRunning: leniency.leavesKubectlRunning,
  ignoresManifestSelector: leniency.ignoresManifestSelector,
  misreadsTemplates: leniency.misreadsTemplates,
  dropsFlagValues: leniency.dropsFlagValues,
  ignoresWriteErrors: leniency.ignoresWriteErrors,
});
