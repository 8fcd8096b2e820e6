import type { Pki } from './auth/certificates.ts';

const base64 = (pem: string): string => Buffer.from(pem).toString('base64');

/**
 * Builds a kubeconfig for the server URL. Over plain HTTP, kubectl sends no credentials and acts as the admin. With
 * TLS, the file includes the CA certificate and the admin's client certificate.
 */
export function kubeconfigFor(server: string, pki?: Pki): string {
  const user =
    pki === undefined
      ? ' {}'
      : `\n    client-certificate-data: ${base64(pki.admin.certificate)}\n    client-key-data: ${base64(pki.admin.key)}`;
  return kubeconfig(server, pki, 'kubernetes-admin', user);
}

/** `server` ends in the student's key. Over TLS, kubectl prompts for a password unless the user has a credential. */
export const studentKubeconfig = (server: string, id: string, pki: Pki | undefined): string =>
  kubeconfig(server, pki, id, `\n    token: "${server.split('/').at(-1)}"`, `\n    namespace: ${id}`);

function kubeconfig(server: string, pki: Pki | undefined, name: string, user: string, namespace = ''): string {
  // Some clients, such as the JavaScript one, allow plain HTTP only if TLS verification is turned off.
  const cluster =
    pki === undefined
      ? '\n    insecure-skip-tls-verify: true'
      : `\n    certificate-authority-data: ${base64(pki.authority)}`;
  return `apiVersion: v1
kind: Config
clusters:
- name: kubeglass
  cluster:
    server: ${server}${cluster}
users:
- name: ${name}
  user:${user}
contexts:
- name: ${name}@kubeglass
  context:
    cluster: kubeglass
    user: ${name}${namespace}
current-context: ${name}@kubeglass
preferences: {}
`;
}
