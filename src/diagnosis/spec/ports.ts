import type { Container } from 'kubernetes-types/core/v1.d.ts';
import type { Setting } from './settings.ts';

const OWN_PORT_KEY = /^-*((app|http|https|grpc|server|listen)[-_.]?)?port$|^-p$/i;
const OWN_ADDRESS = /^(?:https?:\/\/)?(?:0\.0\.0\.0|\[::\]|[+*])?:(\d+)$/;

/** A port with such a name suggests that the main one isn't declared. */
export const SIDE_PORT = /metric|prom|health|admin|manage|debug|exporter|webhook/;

export function declaredPorts({ ports = [], startupProbe, readinessProbe, livenessProbe }: Container): number[] {
  const probed = [startupProbe, readinessProbe, livenessProbe].map(
    (probe) => (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port,
  );
  return [...ports.map(({ containerPort }) => containerPort), ...probed].filter((port) => typeof port === 'number');
}

/** The ports that settings such as `PORT` tell a container to listen on. */
export const configuredPorts = (settings: readonly Setting[]): number[] =>
  settings
    .map(({ key, value }) => Number(OWN_ADDRESS.exec(value)?.[1] ?? (OWN_PORT_KEY.test(key) && value)))
    .filter((port) => port > 0);
