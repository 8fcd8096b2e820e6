import type { Topology } from '../../../protocol/scenarios/topology.ts';
import { readYaml, splitDocuments } from '../../../yaml/index.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import type { Client } from '../../client-go/index.ts';
import { networkPolicyManifest } from '../../components/cni/policy/manifest.ts';
import type { Process } from '../../engine/index.ts';
import { coreDnsManifest } from '../../userland/coredns/manifest.ts';

/**
 * Creates an add-on's objects with API requests, as kubeadm does, so that the opening cluster doesn't need kubectl's
 * code. CoreDNS is pinned to the control plane nodes, if there are any. Returns false if it has to be tried again.
 */
export function* createAddOn(client: Client, addOn: 'dns' | 'network-policy', topology: Topology): Process<boolean> {
  for (const { text } of splitDocuments(addOn === 'dns' ? coreDnsManifest : networkPolicyManifest)) {
    const body = readYaml(text) as KubeObject;
    if (body.kind === 'Deployment' && topology.controlPlane.node)
      body.spec.template.spec.nodeSelector['node-role.kubernetes.io/control-plane'] = '';
    const [version, group = ''] = body.apiVersion.split('/').reverse();
    const resource = `${body.kind.toLowerCase()}s`;
    const { namespace } = body.metadata;
    const { code } = yield* client.send({ verb: 'create', group, version, resource, namespace, body });
    // A Service that already exists is refused with 422, because its cluster IP is taken.
    if (code !== 201 && code !== 409 && !(code === 422 && body.kind === 'Service')) return false;
  }
  return true;
}
