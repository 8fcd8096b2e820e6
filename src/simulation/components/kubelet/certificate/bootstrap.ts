import type { CertificateSigningRequest } from 'kubernetes-types/certificates/v1.d.ts';
import { decodeBase64 } from '../../../apimachinery/base64.ts';
import { ALPHABET } from '../../../apimachinery/hash.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { Client, isFailure } from '../../../client-go/index.ts';
import { certificateSigningRequests } from '../../../client-go/resources.ts';
import type { Actor, Process } from '../../../engine/index.ts';
import { writeRequest } from '../../../kinds/certificates/certification-request.ts';
import { machineFiles } from '../../../linux/index.ts';
import { toYaml, tryYaml } from '../../../../yaml/index.ts';

type Csr = Typed<CertificateSigningRequest>;

const BOOTSTRAP = 'etc/kubernetes/bootstrap-kubelet.conf';
const OWN = 'etc/kubernetes/kubelet.conf';
const CERTIFICATE = 'var/lib/kubelet/pki/kubelet-client-current.pem';
const RETRY_US = 1_000_000;

interface Config {
  readonly users?: readonly { readonly user?: { readonly token?: unknown } }[];
}

/**
 * If the kubelet has a bootstrap token but no certificate, requests one and waits until it's signed. Source: kubernetes
 * v1.32 pkg/kubelet/certificate/bootstrap/bootstrap.go, LoadClientCert.
 */
export function* getCertificate(self: Actor, server: () => Actor): Process<void> {
  const files = machineFiles(self.machine);
  const text = files.has(OWN) ? undefined : files.get(BOOTSTRAP);
  if (text === undefined) return;
  const read = tryYaml(text);
  // A corrupted file yields no token, so the kubelet can't request a certificate.
  const config = ('value' in read && typeof read.value === 'object' ? read.value : undefined) as Config | undefined;
  const user = `system:node:${self.machine.name}`;
  const client = new Client(self, server, {
    user: '',
    credential: { token: String(config?.users?.[0]?.user?.token ?? '') },
    userAgent: `kubelet/${self.release.gitVersion}`,
  });
  const certificate = yield* askFor(self, client, user);
  files.set(CERTIFICATE, certificate);
  const context = { name: 'default-context', context: { cluster: 'kubernetes', user: 'default-auth' } };
  const shown = { 'client-certificate': `/${CERTIFICATE}`, 'client-key': `/${CERTIFICATE}` };
  files.set(
    OWN,
    toYaml({
      ...config,
      contexts: [context],
      'current-context': context.name,
      users: [{ name: 'default-auth', user: shown }],
    }),
  );
}

function* askFor(self: Actor, client: Client, user: string): Process<string> {
  const draw = self.engine.naming.next('node-csr', self.machine.name);
  const name = `csr-${Array.from({ length: 5 }, () => ALPHABET[draw(ALPHABET.length)]).join('')}`;
  const request = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { name },
    spec: {
      request: writeRequest({ commonName: user, organizations: ['system:nodes'] }),
      signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
      usages: ['client auth', 'digital signature'],
    },
  } as unknown as Csr;
  const resource = client.resource(certificateSigningRequests);
  while (isFailure(yield* resource.create(request))) yield RETRY_US;
  for (;;) {
    const found = yield* resource.get('', name);
    const certificate = isFailure(found) ? undefined : found.status?.certificate;
    if (certificate) return decodeBase64(certificate);
    yield RETRY_US / 10;
  }
}
