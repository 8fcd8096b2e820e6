import { encodeBase64, pemOf } from '../../apimachinery/base64.ts';
import { sha256Hex } from '../../apimachinery/sha256.ts';
import { formatTime } from '../../apimachinery/time.ts';
import type { Process } from '../../engine/index.ts';
import { type KubeadmContext, PKI } from './context.ts';
import { type Validity, validityUs } from './validity.ts';

export type Authority = 'ca' | 'front-proxy-ca' | 'etcd-ca';

/**
 * A certificate that kubeadm creates, with its file name in the certificates directory and its signer. A CA signs
 * itself.
 */
interface Made {
  readonly name: string;
  /** The name shown by `certs check-expiration`. */
  readonly title: string;
  readonly by: Authority;
  readonly subject: string;
  readonly isAuthority?: true;
  /** For a server certificate, returns the DNS names and IP addresses that it's valid for. */
  readonly hosts?: (name: string, address: string, endpoint?: string) => readonly [names: string, addresses: string];
}

/** The API server's DNS names inside the cluster. */
const ownNames = ['kubernetes', 'kubernetes.default', 'kubernetes.default.svc', 'kubernetes.default.svc.cluster.local'];

const ofEtcd = (name: string, address: string) =>
  [[name, 'localhost'].sort((a, b) => (a < b ? -1 : 1)).join(' '), `${address} 127.0.0.1 ::1`] as const;

/** In the order in which kubeadm makes them. Source: kubernetes v1.32 cmd/kubeadm/app/phases/certs/certlist.go. */
const certificates: readonly Made[] = [
  { name: 'ca', title: 'ca', by: 'ca', subject: 'kubernetes', isAuthority: true },
  {
    name: 'apiserver',
    title: 'apiserver',
    by: 'ca',
    subject: 'kube-apiserver',
    hosts(name, address, endpoint = address) {
      const ips = /^[\d.]+$/;
      const names = [name, ...ownNames, endpoint].filter((one) => !ips.test(one));
      return [
        [...new Set(names)].sort((a, b) => (a < b ? -1 : 1)).join(' '),
        [...new Set(['10.96.0.1', address, endpoint])].filter((one) => ips.test(one)).join(' '),
      ];
    },
  },
  {
    name: 'apiserver-kubelet-client',
    title: 'apiserver-kubelet-client',
    by: 'ca',
    subject: 'kube-apiserver-kubelet-client',
  },
  {
    name: 'front-proxy-ca',
    title: 'front-proxy-ca',
    by: 'front-proxy-ca',
    subject: 'front-proxy-ca',
    isAuthority: true,
  },
  { name: 'front-proxy-client', title: 'front-proxy-client', by: 'front-proxy-ca', subject: 'front-proxy-client' },
  { name: 'etcd/ca', title: 'etcd-ca', by: 'etcd-ca', subject: 'etcd-ca', isAuthority: true },
  { name: 'etcd/server', title: 'etcd-server', by: 'etcd-ca', subject: 'etcd-server', hosts: ofEtcd },
  { name: 'etcd/peer', title: 'etcd-peer', by: 'etcd-ca', subject: 'etcd-peer', hosts: ofEtcd },
  {
    name: 'etcd/healthcheck-client',
    title: 'etcd-healthcheck-client',
    by: 'etcd-ca',
    subject: 'kube-etcd-healthcheck-client',
  },
  {
    name: 'apiserver-etcd-client',
    title: 'apiserver-etcd-client',
    by: 'etcd-ca',
    subject: 'kube-apiserver-etcd-client',
  },
];

/**
 * Builds a plain-text certificate, like those from the cluster's own signer.
 */
export function certificate(context: KubeadmContext, issuer: string, subject: string, forUs: number): string {
  const { nowUs } = context.self.engine;
  return pemOf(
    'CERTIFICATE',
    `simulated certificate\nissuer: CN=${issuer}\nsubject: CN=${subject}\nnot before: ${formatTime(nowUs)}\nnot after: ${formatTime(nowUs + forUs)}\n`,
  );
}

/** The approximate time to generate a 2048-bit RSA key. */
const KEY_US = 120_000;

/**
 * Creates the missing certificates. `endpoint` is an extra name or address of the API server. `joins` means that the
 * CAs were copied from another machine.
 */
export function* makeCertificates(
  context: KubeadmContext,
  validity: Validity,
  endpoint?: string,
  joins = false,
): Process<void> {
  const { files, out, self, address } = context;
  const { name: machine } = self.machine;
  out(`[certs] Using certificateDir folder "${PKI}"\n`);
  for (const { name, by, subject, isAuthority, hosts } of certificates) {
    if (files.read(`${PKI}/${name}.crt`) !== undefined) {
      if (joins && isAuthority) continue;
      out(`[certs] Using existing ${name} certificate${isAuthority ? ' authority' : ' and key on disk'}\n`);
      continue;
    }
    yield KEY_US;
    files.write(
      `${PKI}/${name}.crt`,
      certificate(context, by === 'ca' ? 'kubernetes' : by, subject, validityUs(context, validity, isAuthority)),
    );
    files.write(`${PKI}/${name}.key`, pemOf('RSA PRIVATE KEY', `simulated key of ${subject}`));
    out(`[certs] Generating "${name}" certificate and key\n`);
    const [names, addresses] = hosts?.(machine, address, endpoint) ?? [];
    if (names) out(`[certs] ${name} serving cert is signed for DNS names [${names}] and IPs [${addresses}]\n`);
  }
  if (joins) {
    out(`[certs] Valid certificates and keys now exist in "${PKI}"\n[certs] Using the existing "sa" key\n`);
    return;
  }
  yield KEY_US;
  files.write(`${PKI}/sa.key`, pemOf('RSA PRIVATE KEY', 'simulated key of ServiceAccounts'));
  files.write(`${PKI}/sa.pub`, pemOf('PUBLIC KEY', 'simulated public key of ServiceAccounts'));
  out('[certs] Generating "sa" key and public key\n');
}

/**
 * The files in the certificates directory that all control plane machines share. Source: kubernetes v1.32
 * cmd/kubeadm/app/phases/copycerts/copycerts.go, certsToTransfer.
 */
export const shared = [
  ...['ca', 'front-proxy-ca', 'etcd/ca'].flatMap((name) => [`${name}.crt`, `${name}.key`]),
  'sa.pub',
  'sa.key',
] as const;

/** Computes the value for `--discovery-token-ca-cert-hash`. */
export const hashOf = (authority: string): string => `sha256:${sha256Hex(authority)}`;

/** The paths of the certificates that `kubeadm certs` manages. */
export const files = [
  ...certificates.map(({ name, title, by, isAuthority }) => ({ path: `${PKI}/${name}.crt`, title, by, isAuthority })),
  ...['admin', 'controller-manager', 'scheduler', 'super-admin'].map((name) => ({
    path: `/etc/kubernetes/${name}.conf`,
    title: `${name}.conf`,
    by: 'ca' as const,
    isAuthority: undefined,
  })),
].sort((a, b) => (a.title < b.title ? -1 : 1));

/** Renews a certificate from now on. */
export function renew(
  context: KubeadmContext,
  validity: Validity,
  { path, by }: { readonly path: string; readonly by: Authority },
): void {
  const old = context.files.read(path);
  if (old === undefined) return;
  const issuer = by === 'ca' ? 'kubernetes' : by;
  const made = certificate(context, issuer, path.replace(/^.*\/|\.\w+$/g, ''), validityUs(context, validity));
  const next = path.endsWith('.conf') ? old.replace(/(client-certificate-data: )\S+/, `$1${encodeBase64(made)}`) : made;
  context.files.write(path, next);
}
