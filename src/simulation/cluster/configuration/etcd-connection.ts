import { decodeBase64 } from '../../apimachinery/base64.ts';
import type { Actor, Machine } from '../../engine/index.ts';
import { certificateExpiryUs } from '../../kinds/certificates/expiry.ts';
import { expiredError } from './certificates.ts';
import type { Flags } from './flags.ts';
import type { KubeadmComponents } from './kubeadm-components.ts';
import { isAddressOf, type ReadFile, splitUrl } from './kubeconfig.ts';

/** Whether the etcd CA signed the certificate in this file. Simulated certificates name their issuer in plain text. */
function isFromEtcdCa(path: string | undefined, read: ReadFile): boolean {
  const encoded = (read(path ?? '') ?? '').replaceAll(/-----[A-Z ]+-----|\s/g, '');
  return /^[A-Za-z\d+/]+=*$/.test(encoded) && decodeBase64(encoded).includes('issuer: CN=etcd-ca');
}

const etcdOn = ({ actors }: Machine): Actor | undefined => actors.find(({ component }) => component === 'etcd');

/** Whether the etcd member of a machine listens at an address, according to the flags that it last started with. */
function listens(member: Machine, client: Machine, url: string, kubeadmComponents: KubeadmComponents): boolean {
  const { host, port } = splitUrl(url);
  const isLocal = (name: string): boolean => name === '127.0.0.1' || name === 'localhost';
  if (isLocal(host) ? member !== client : !isAddressOf(member.name, host)) return false;
  const urls = kubeadmComponents.flag(etcdOn(member), 'listen-client-urls') ?? 'https://0.0.0.0:2379';
  return urls
    .split(',')
    .map(splitUrl)
    .some((own) => own.port === port && (own.host === '0.0.0.0' || isLocal(own.host) === isLocal(host)));
}

/**
 * Why kube-apiserver can't connect to any of its `--etcd-servers`, as gRPC logs it, or undefined if it can.
 * Differs: kube-apiserver checks `--etcd-servers` only when it starts. If any address is right, it uses the etcd
 * member on its own machine.
 */
export function etcdError(
  machine: Machine,
  flags: Flags,
  read: ReadFile,
  kubeadmComponents: KubeadmComponents,
  ignoresEtcdHealth = false,
): string | undefined {
  const members = [machine, ...kubeadmComponents.controlPlanes].filter(
    (member) => ignoresEtcdHealth || etcdOn(member)?.alive,
  );
  const errors = flags
    .get('etcd-servers')!
    .split(',')
    .map((url) => {
      const { scheme, host, port } = splitUrl(url);
      const failure = (reason: string): string =>
        `[core] grpc: addrConn.createTransport failed to connect to {Addr: "${host}:${port}", ServerName: "${host}:${port}", }. Err: connection error: desc = "${reason}"`;
      if (!members.some((member) => listens(member, machine, url, kubeadmComponents)))
        return failure(`transport: Error while dialing: dial tcp ${host}:${port}: connect: connection refused`);
      if (scheme !== 'https') return failure('error reading server preface: EOF');
      if (!isFromEtcdCa(flags.get('etcd-cafile'), read))
        return failure(
          'transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority',
        );
      const { nowUs } = machine.actors[0].engine;
      const [serverUs, clientUs] = [
        kubeadmComponents.flag(etcdOn(machine), 'cert-file'),
        flags.get('etcd-certfile'),
      ].map((path = '') => certificateExpiryUs(read(path)) ?? Infinity);
      if (nowUs > serverUs)
        return failure(
          `transport: authentication handshake failed: tls: failed to verify certificate: ${expiredError(nowUs, serverUs)}`,
        );
      if (nowUs > clientUs) return failure('error reading server preface: remote error: tls: expired certificate');
      return isFromEtcdCa(flags.get('etcd-certfile'), read)
        ? undefined
        : failure('error reading server preface: remote error: tls: unknown certificate authority');
    });
  return errors.includes(undefined) ? undefined : errors[0];
}
