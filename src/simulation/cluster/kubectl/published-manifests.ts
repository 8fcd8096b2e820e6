import { enforcesPolicies, type Topology } from '../../../protocol/scenarios/topology.ts';
import { metricsApiManifest, metricsServerManifest } from '../../components/metrics-server/deployment.ts';
import type { Download } from '../../contracts/downloads.ts';
import type { Engine, Process } from '../../engine/index.ts';
import { calicoManifest, namespaceManifest } from '../../userland/flannel/calico.ts';
import { flannelManifest } from '../../userland/flannel/manifest.ts';
import { ingressManifest } from '../../userland/ingress-nginx/manifest.ts';
import { gatewayDefinitions } from '../../userland/nginx-gateway/definitions/index.ts';
import { gatewayClassManifest, gatewayControllerManifest } from '../../userland/nginx-gateway/manifest.ts';

const RELEASE = String.raw`releases/(latest/download|download/v[\d.]+)`;
const RAW = String.raw`raw\.githubusercontent\.com`;
const REF = String.raw`(refs/(heads|tags)/)?[\w.-]+`;
const CALICO = String.raw`(${RAW}/projectcalico/calico/${REF}|(docs\.projectcalico\.org|projectcalico\.docs\.tigera\.io|docs\.tigera\.io|calico-v[\d-]+\.netlify\.app)(/[\w.-]+)*)/manifests`;

const RELEASE_KEY = `-----BEGIN PGP PUBLIC KEY BLOCK-----

This is a placeholder for the signing key of pkgs.k8s.io.
-----END PGP PUBLIC KEY BLOCK-----
`;

/** The files that installation guides link to. `name` appears in a note to the user. */
const published: readonly (readonly [address: string, text: (engine: Engine) => string, name?: string])[] = [
  [String.raw`github\.com/kubernetes-sigs/gateway-api/${RELEASE}/standard-install\.yaml`, gatewayDefinitions],
  [
    String.raw`${RAW}/nginx(inc)?/nginx-gateway-fabric/${REF}/deploy/(default|nodeport)/deploy\.yaml`,
    () => `${gatewayControllerManifest}---\n${gatewayClassManifest}`,
  ],
  [
    String.raw`${RAW}/kubernetes/ingress-nginx/${REF}/deploy/static/provider/[\w/-]+/deploy\.yaml`,
    () => ingressManifest(false),
  ],
  [
    String.raw`(github\.com/flannel-io/flannel/${RELEASE}|${RAW}/(flannel-io|coreos)/flannel/${REF}/Documentation)/kube-flannel\.yml`,
    () => flannelManifest,
    'Flannel',
  ],
  [
    String.raw`github\.com/kubernetes-sigs/metrics-server/${RELEASE}/components\.yaml`,
    ({ leniency }) => metricsServerManifest + (leniency.ignoresApiExtensions ? '' : `---\n${metricsApiManifest}`),
    'metrics-server',
  ],
  [
    String.raw`${CALICO}/(calico(-vxlan|-typha)?|canal)\.yaml`,
    ({ leniency }) => calicoManifest('kube-system', leniency),
    'Calico',
  ],
  [String.raw`${CALICO}/(tigera-operator)\.yaml`, () => namespaceManifest('tigera-operator'), 'the Tigera operator'],
  [
    String.raw`${CALICO}/custom-resources\.yaml`,
    ({ leniency }) => `${namespaceManifest('calico-system')}---\n${calicoManifest('calico-system', leniency)}`,
    'Calico',
  ],
  [String.raw`pkgs\.k8s\.io/.*/Release\.key`, () => RELEASE_KEY],
];

function noteOn(name: string, topology: Topology | undefined): string {
  const note = `Kubeglass note: this URL isn't fetched. Kubeglass uses its built-in equivalent of ${name}.`;
  if (name === 'the Tigera operator') return `${note} It's only a namespace: apply custom-resources.yaml next.`;
  if (name === 'metrics-server' && topology?.bare)
    return `${note} It doesn't check the kubelets' certificates. On a real kubeadm cluster, it stays unready with an x509 error until you add --kubelet-insecure-tls.`;
  if (name === 'Flannel' && enforcesPolicies(topology))
    return `${note} Flannel ignores NetworkPolicies, but this cluster's own network plugin still enforces them.`;
  return name === 'Calico' && topology?.bare ? `${note} It needs kubeadm init --pod-network-cidr.` : note;
}

/** The built-in file for a URL, or undefined if there is none. */
export function publishedManifest(url: string, engine: Engine, topology?: Topology): Download | undefined {
  const address = url.replace(/^https?:\/\//, '').replace(/[?#].*$/, '');
  const [, text, name] = published.find(([pattern]) => new RegExp(`^${pattern}$`).test(address)) ?? [];
  return text && { text: text(engine), ...(name === undefined ? {} : { note: noteOn(name, topology) }) };
}

/** For kubectl outside a terminal, such as in a pod, where nothing is fetched. */
export function* downloadBuiltIn(url: string, engine: Engine): Process<Download> {
  return (
    publishedManifest(url, engine) ?? {
      error: "Only kubectl in the page's terminal can fetch a URL. Run it there.",
    }
  );
}
