interface Status {
  readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string; readonly hostname?: string }[] };
}

/** The first IP address or host name in the status of a Service or an Ingress. */
export function balancerAddress(status: Status | undefined): string | undefined {
  const first = status?.loadBalancer?.ingress?.[0];
  return first?.ip ?? first?.hostname;
}
