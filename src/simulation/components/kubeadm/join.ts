import type { ConfigMap } from 'kubernetes-types/core/v1.d.ts';
import { decodeBase64 } from '../../apimachinery/base64.ts';
import { readJson } from '../../apimachinery/json-syntax.ts';
import { signDetached } from '../../apimachinery/jwt.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { Client, isFailure, resources } from '../../client-go/index.ts';
import type { Process } from '../../engine/index.ts';
import { isNodeReady } from '../../kinds/core/node/conditions.ts';
import { hostAddress, kernelOf } from '../../linux/index.ts';
import { userAgentOf } from './admin.ts';
import { hashOf } from './certificates.ts';
import { kubeletConfiguration } from './cluster-objects.ts';
import type { Given } from './command-line.ts';
import { type ConfigFile, type NodeRegistration, readConfigFile } from './config-file.ts';
import { type KubeadmContext, KubeadmError, PKI } from './context.ts';
import { readEndpoint } from './endpoint.ts';
import { checkForControlPlane, joinControlPlane, prepareControlPlane } from './join-control-plane.ts';
import { kubeconfig } from './kubeconfig.ts';
import { startKubelet } from './kubelet-start.ts';
import { phase } from './phase.ts';
import { checkJoin, insist } from './preflight.ts';
import { textAt } from './text-at.ts';
import { partsOf } from './token.ts';
import { checkKey } from './upload-certs.ts';
import { waitForKubelet } from './wait.ts';

const CHECKS_US = 400_000;
/**
 * The retry interval and timeout for cluster discovery. Source: kubernetes v1.32
 * cmd/kubeadm/app/constants/constants.go.
 */
const RETRY_US = 5_000_000;
const PATIENCE_US = 300_000_000;
const BOOTSTRAP = '/etc/kubernetes/bootstrap-kubelet.conf';
const JOINED = '/etc/kubernetes/kubelet.conf';

/** The options of a join. */
export interface Wanted {
  /** `HOST:PORT` */
  readonly endpoint: string;
  readonly token: string;
  /** The accepted CA certificate hashes, separated by commas. If undefined, any server is trusted. */
  readonly authority: string | undefined;
  /** Set for a control plane join: the key for the uploaded certificates, or `''` if they were copied manually. */
  readonly certificateKey: string | undefined;
}

/**
 * Joins a machine to a cluster as a node, or as a control plane node with `--control-plane`. Source: kubernetes v1.32
 * cmd/kubeadm/app/cmd/join.go.
 */
export function* join(context: KubeadmContext, { words, flags }: Given): Process<void> {
  const { out, files } = context;
  const file = readConfigFile(context, flags.get('--config')).JoinConfiguration;
  if (flags.has('--config') && !file) throw new KubeadmError('no JoinConfiguration found in the supplied config');
  const node = file?.nodeRegistration ?? {};
  const wanted = wantedBy(words[0] ?? file?.discovery?.bootstrapToken?.apiServerEndpoint, file ? flagsOf(file) : flags);
  if (node.taints?.length && wanted.certificateKey === undefined)
    context.err(`${notSimulatedNote('nodeRegistration.taints for a worker node', 'use `kubectl taint`')}\n`);
  if (wanted.certificateKey !== undefined && context.unfit !== undefined) throw new KubeadmError(context.unfit);
  const ignored = [flags.get('--ignore-preflight-errors') ?? '', ...(node.ignorePreflightErrors ?? [])].join(',');
  const { authority, configuration } = yield* phase(context, 'preflight', preflight(context, wanted, ignored));
  const { certificateKey: key } = wanted;
  if (key !== undefined) yield* prepareControlPlane(context, clientOf(context, wanted), configuration, key);
  yield* phase(context, 'kubelet-start', becomeNode(context, wanted, authority, node));
  files.remove(BOOTSTRAP);
  if (key !== undefined) return yield* joinControlPlane(context, configuration, node);
  out(`
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`);
}

/** The flags that mean the same as a JoinConfiguration. */
function flagsOf({ discovery, controlPlane }: NonNullable<ConfigFile['JoinConfiguration']>): Given['flags'] {
  const { token, caCertHashes, unsafeSkipCAVerification } = discovery?.bootstrapToken ?? {};
  const flags = Object.entries({
    '--token': token,
    '--discovery-token-ca-cert-hash': caCertHashes?.join(','),
    '--discovery-token-unsafe-skip-ca-verification': unsafeSkipCAVerification && 'true',
    '--control-plane': controlPlane && 'true',
    '--certificate-key': controlPlane?.certificateKey,
  });
  return new Map(flags.flatMap(([name, value]) => (value ? [[name, value] as const] : [])));
}

function wantedBy(endpoint: string | undefined, flags: ReadonlyMap<string, string>): Wanted {
  const token = flags.get('--token') ?? flags.get('--discovery-token') ?? flags.get('--tls-bootstrap-token');
  if (endpoint === undefined || token === undefined)
    throw new KubeadmError('discovery: Invalid value: "": bootstrapToken or file must be set');
  partsOf(token);
  const authority = flags.get('--discovery-token-ca-cert-hash');
  if (authority === undefined && !flags.has('--discovery-token-unsafe-skip-ca-verification'))
    throw new KubeadmError(
      'discovery.bootstrapToken: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
    );
  const { host, port } = readEndpoint(endpoint);
  const certificateKey = flags.has('--control-plane') ? (flags.get('--certificate-key') ?? '') : undefined;
  if (certificateKey) checkKey(certificateKey);
  return { endpoint: `${host}:${port}`, token, authority, certificateKey };
}

/** Returns the cluster's CA certificate and its kubeadm configuration. */
function* preflight(context: KubeadmContext, wanted: Wanted, ignored: string | undefined) {
  const { out } = context;
  out('[preflight] Running pre-flight checks\n');
  yield CHECKS_US;
  const controls = wanted.certificateKey !== undefined;
  insist(context, checkJoin(context, controls), ignored);
  const authority = yield* discover(context, wanted);
  out('[preflight] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n');
  out("[preflight] Use 'kubeadm init phase upload-config --config your-config.yaml' to re-upload it.\n");
  const reply = yield* clientOf(context, wanted).resource(resources.configMaps).get('kube-system', 'kubeadm-config');
  if (isFailure(reply))
    throw new KubeadmError(`unable to fetch the kubeadm-config ConfigMap: failed to get config map: ${reply.message}`);
  const configuration = reply.data?.['ClusterConfiguration'] ?? '';
  if (controls) yield* checkForControlPlane(context, configuration, wanted.certificateKey!, ignored);
  return { authority, configuration };
}

/** Creates a client that authenticates with the bootstrap token, for use until the node has a certificate. */
const clientOf = (context: KubeadmContext, { token, endpoint }: Wanted): Client =>
  new Client(context.self, context.connect(endpoint), {
    user: '',
    credential: { token },
    userAgent: userAgentOf(context),
  });

/**
 * Discovers the cluster and returns its verified CA certificate. Source: kubernetes v1.32
 * cmd/kubeadm/app/discovery/token/token.go.
 */
function* discover(context: KubeadmContext, wanted: Wanted): Process<string> {
  const { engine } = context.self;
  const untilUs = engine.nowUs + PATIENCE_US;
  for (;;) {
    const found = yield* lookForCluster(context, wanted);
    if ('authority' in found) return found.authority;
    if (found.isFinal || engine.nowUs + RETRY_US > untilUs)
      throw new KubeadmError(`couldn't validate the identity of the API Server: ${found.problem}`);
    yield RETRY_US;
  }
}

type Found = { readonly authority: string } | { readonly problem: string; readonly isFinal?: true };

const PATH = '/api/v1/namespaces/kube-public/configmaps/cluster-info';

/** Reads the public cluster-info ConfigMap and verifies its signature with the token. */
function* lookForCluster(context: KubeadmContext, { endpoint, token, authority }: Wanted): Process<Found> {
  const { self, knows, connect } = context;
  const { host, port } = readEndpoint(endpoint);
  const url = `https://${endpoint}${PATH}?timeout=10s`;
  // A load balancer resolves to one of the API servers behind it.
  const address = knows(host) ? hostAddress(connect(endpoint)().machine.name) : host;
  const packet = { ip: address, port, protocol: 'HTTP', path: PATH, secure: true, agent: userAgentOf(context) };
  const answer = (yield* kernelOf(self.engine, self.machine).routing.send('', packet, '', 10_000_000)) as {
    readonly outcome: string;
    readonly http?: { readonly status: number; readonly body: string };
  };
  const why = (problem: string): Found => ({
    problem: `failed to request the cluster-info ConfigMap: ${problem}`,
  });
  if (address === host && !/^[\d.]+$/.test(host)) return why(`Get "${url}": dial tcp: lookup ${host}: no such host`);
  if (answer.outcome !== 'open')
    return why(
      answer.outcome === 'refused'
        ? `Get "${url}": dial tcp ${address}:${port}: connect: connection refused`
        : `Get "${url}": net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)`,
    );
  if (answer.http?.status !== 200) return why('configmaps "cluster-info" not found');
  const body = readJson(answer.http.body);
  if ('error' in body) return why(body.error);
  const { data = {} } = (body.value ?? {}) as Typed<ConfigMap>;
  const [id, secret] = partsOf(token);
  const signature = data[`jws-kubeconfig-${id}`];
  if (signature === undefined)
    return { problem: `could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"` };
  const content = data['kubeconfig'] ?? '';
  if (signature !== signDetached(content, id, secret))
    return {
      problem: "failed to verify JWS signature of received cluster info object, can't trust this API Server",
      isFinal: true,
    };
  const certificate = authorityIn(content);
  const hash = hashOf(certificate);
  return authority === undefined || authority.split(',').includes(hash)
    ? { authority: certificate }
    : {
        problem: `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${hash}" are pinned`,
        isFinal: true,
      };
}

const authorityIn = (config: string): string =>
  decodeBase64(textAt(config, 'clusters', 0, 'cluster', 'certificate-authority-data') ?? '');

function* becomeNode(
  context: KubeadmContext,
  wanted: Wanted,
  authority: string,
  registration: NodeRegistration,
): Process<void> {
  const { out, files, self } = context;
  const { name } = self.machine;
  const node = yield* clientOf(context, wanted).resource(resources.nodes).get('', name);
  if (!isFailure(node) && isNodeReady(node))
    throw new KubeadmError(
      `a Node with name "${name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  files.write(`${PKI}/ca.crt`, authority);
  files.write(
    BOOTSTRAP,
    kubeconfig(`https://${wanted.endpoint}`, authority, 'tls-bootstrap-token-user', { token: wanted.token }),
  );
  const stored = context.self.engine.leniency.ignoresKubeadmSettings ? undefined : context.kubeletConfiguration();
  yield* startKubelet(context, stored ?? kubeletConfiguration, registration, true);
  yield* waitForKubelet(context);
  out('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap\n');
  const untilUs = self.engine.nowUs + PATIENCE_US;
  while (files.read(JOINED) === undefined) {
    if (self.engine.nowUs > untilUs) throw new KubeadmError('timed out waiting for the condition');
    yield RETRY_US / 10;
  }
}
