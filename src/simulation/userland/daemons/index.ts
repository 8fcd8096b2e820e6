import { coreDnsServer } from '../coredns/server.ts';
import { flanneld } from '../flannel/flanneld.ts';
import { webhookCertgen } from '../ingress-nginx/certgen.ts';
import { ingressController } from '../ingress-nginx/controller.ts';
import { gatewayController } from '../nginx-gateway/controller.ts';
import type { ContainerDaemon } from './daemon.ts';

const daemons: Readonly<Record<string, ContainerDaemon>> = {
  coredns: coreDnsServer,
  flannel: flanneld,
  'ingress-nginx': ingressController,
  'nginx-gateway': gatewayController,
  'webhook-certgen': webhookCertgen,
};

/** Returns the daemon that an image names in `Image.daemon`. */
export const daemonOf = (name: string): ContainerDaemon | undefined => daemons[name];
