import { tryYaml } from '../../../yaml/index.ts';
import { isValidCIDR } from '../../apimachinery/validation.ts';
import type { Flags } from './flags.ts';
import type { ReadFile } from './kubeconfig.ts';
import { noSuchFile, StartError } from './messages.ts';

/** Flags that name a file that the component reads when it starts. */
const FILE_FLAG = /(-file|file|-certificate|-certificate-authority|-client-key|^config|provider-config)$/;
const PEM_FLAG = /(ca-?file|cert-?file|key-?file|certificate|-client-key)$/;
const NODE_MASK = 24;
const MODES = ['AlwaysAllow', 'AlwaysDeny', 'ABAC', 'Webhook', 'RBAC', 'Node'];
const ADMISSION_PLUGINS = `AlwaysAdmit AlwaysDeny AlwaysPullImages CertificateApproval CertificateSigning
  CertificateSubjectRestriction ClusterTrustBundleAttest DefaultIngressClass DefaultStorageClass
  DefaultTolerationSeconds DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration ImagePolicyWebhook
  LimitPodHardAntiAffinityTopology LimitRanger MutatingAdmissionPolicy MutatingAdmissionWebhook NamespaceAutoProvision
  NamespaceExists NamespaceLifecycle NodeRestriction OwnerReferencesPermissionEnforcement PersistentVolumeClaimResize
  PodNodeSelector PodSecurity PodTolerationRestriction Priority ResourceQuota RuntimeClass ServiceAccount
  StorageObjectInUseProtection TaintNodesByCondition ValidatingAdmissionPolicy ValidatingAdmissionWebhook`.split(/\s+/);

/** Throws a `StartError` if a file that a flag names is missing from the container, or has the wrong format. */
export function checkFiles(flags: Flags, read: ReadFile): void {
  for (const [flag, path] of flags) {
    if (!FILE_FLAG.test(flag) || path === '') continue;
    const text = read(path);
    if (text === undefined) throw new StartError(noSuchFile(path));
    if (PEM_FLAG.test(flag) && !text.includes('-----BEGIN '))
      throw new StartError(`error reading ${path}: data does not contain any valid RSA or ECDSA certificates`);
    const parsed = /(config|policy)(-file)?$/.test(flag) ? tryYaml(text) : undefined;
    if (parsed && 'error' in parsed) throw new StartError(parsed.error.message);
  }
}

const isPodNetwork = (cidr: string): boolean =>
  /^[\d.]+\/\d+$/.test(cidr) && isValidCIDR(cidr).length === 0 && Number(cidr.split('/')[1]) <= NODE_MASK;

/** Throws a `StartError` for values that have the right type but that the component rejects. */
export function checkValues(component: string, flags: Flags): void {
  const list = (flag: string): string[] => (flags.get(flag) ?? '').split(',').filter(Boolean);
  checkPodNetwork(flags);
  if (component !== 'kube-apiserver') return;
  if (list('etcd-servers').length === 0) throw new StartError('--etcd-servers must be specified');
  for (const mode of list('authorization-mode'))
    if (!MODES.includes(mode)) throw new StartError(`authorization-mode "${mode}" is not a valid mode`);
  for (const flag of ['enable-admission-plugins', 'disable-admission-plugins'])
    for (const plugin of list(flag))
      if (!ADMISSION_PLUGINS.includes(plugin)) throw new StartError(`${flag} plugin "${plugin}" is unknown`);
  for (const range of list('service-cluster-ip-range'))
    if (isValidCIDR(range).length > 0) throw new StartError('service-cluster-ip-range[0] is not a valid cidr');
}

/** Throws a `StartError` if `--cluster-cidr` can't be divided among nodes. */
export function checkPodNetwork(flags: Flags): void {
  const cidr = flags.get('cluster-cidr');
  if (cidr !== undefined && !isPodNetwork(cidr))
    throw new StartError(`invalid argument "${cidr}" for "--cluster-cidr" flag`);
}
