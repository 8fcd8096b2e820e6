import { errorText, goText, invalid, notSupported, required } from '../../apimachinery/field.ts';
import { isGranted, type Known } from './known.ts';
import type { Gateway, Listener } from './objects.ts';
import { PORTS } from './ports.ts';
import {
  certificateRefused,
  listenerUnsupported,
  protocolConflict,
  protocolUnsupported,
  type GatewayVerdict,
} from './verdicts.ts';

export interface CheckedListener {
  readonly source: Listener;
  /** Empty if the listener is valid. */
  readonly problems: readonly GatewayVerdict[];
  /** Whether routes can attach to it, which is possible even if it's invalid. */
  readonly isAttachable: boolean;
}

/**
 * Source: nginx-gateway-fabric v1.6 internal/mode/static/state/graph/gateway_listener.go, buildListeners.
 * Differs: listeners support only HTTP and HTTPS, on ports 80, 443, 8080 and 8443.
 */
export function checkListeners(gateway: Gateway, known: Known): readonly CheckedListener[] {
  const { listeners } = gateway.spec;
  return listeners.map((source) => {
    const { protocol, port } = source;
    const isKnown = protocol === 'HTTP' || protocol === 'HTTPS';
    const problems = isKnown
      ? [...portProblems(port), ...conflicts(source, listeners), ...certificateProblems(source, gateway, known)]
      : protocolUnsupported(errorText(notSupported('protocol', protocol, ['HTTP', 'HTTPS'])));
    return { source, problems, isAttachable: isKnown };
  });
}

const portProblems = (port: number): readonly GatewayVerdict[] =>
  (PORTS as readonly number[]).includes(port)
    ? []
    : listenerUnsupported(errorText(notSupported('port', port, PORTS.map(String))));

function conflicts({ port, protocol }: Listener, all: readonly Listener[]): readonly GatewayVerdict[] {
  if (all.every((other) => other.port !== port || other.protocol === protocol)) return [];
  return protocolConflict(
    `Multiple listeners for the same port ${port} specify incompatible protocols; ensure only one protocol per port`,
  );
}

function certificateProblems(
  { protocol, tls }: Listener,
  { metadata }: Gateway,
  known: Known,
): readonly GatewayVerdict[] {
  if (protocol !== 'HTTPS') return [];
  if (!tls) return listenerUnsupported(errorText(required('TLS', 'tls must be defined for HTTPS listener')));
  const [reference] = tls.certificateRefs ?? [];
  if (!reference)
    return certificateRefused(
      'InvalidCertificateRef',
      errorText(required('tls.certificateRefs', 'certificateRefs must be defined for TLS mode terminate')),
    );
  const own = metadata.namespace!;
  const { namespace = own, name } = reference;
  const key = `${namespace}/${name}`;
  if (!isGranted(known, { kind: 'Gateway', namespace: own }, { kind: 'Secret', namespace, name }))
    return certificateRefused(
      'RefNotPermitted',
      `Certificate ref to secret ${key} not permitted by any ReferenceGrant`,
    );
  if (known.hasCertificate(key)) return [];
  return certificateRefused(
    'InvalidCertificateRef',
    errorText(invalid('tls.certificateRefs[0]', goText(key), 'secret does not exist')),
  );
}
