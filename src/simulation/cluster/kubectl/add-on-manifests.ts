import { networkPolicyManifest } from '../../components/cni/policy/manifest.ts';
import { coreDnsManifest } from '../../userland/coredns/manifest.ts';
import { ingressManifest } from '../../userland/ingress-nginx/manifest.ts';
import { gatewayDefinitions } from '../../userland/nginx-gateway/definitions/index.ts';
import { gatewayClassManifest, gatewayControllerManifest } from '../../userland/nginx-gateway/manifest.ts';
import type { AddOn } from './add-ons.ts';

/** Returns an add-on's manifest as YAML. */
export function manifestOf(addOn: AddOn): string {
  switch (addOn) {
    case 'dns':
      return coreDnsManifest;
    case 'network-policy':
      return networkPolicyManifest;
    case 'ingress':
      return ingressManifest(false);
    case 'ingress-with-cloud':
      return ingressManifest(true);
    case 'gateway':
      return [gatewayDefinitions(), gatewayControllerManifest, gatewayClassManifest].join('---\n');
  }
}
