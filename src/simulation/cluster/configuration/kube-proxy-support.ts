import { Support } from '../../contracts/support.ts';

/** Source: the Kubernetes v1.32 reference, "kube-proxy Configuration (v1alpha1)". */
export const kubeProxySettings = new Support({
  title: "kube-proxy's configuration file",
  label: (name) => `kube-proxy's ${name}`,
  implemented: 'mode ipvs.scheduler iptables.minSyncPeriod ipvs.minSyncPeriod nftables.minSyncPeriod',
  inert: `apiVersion kind clientConnection.* clusterCIDR ipvs.strictARP winkernel.* windowsRunAsService oomScoreAdj
    enableProfiling`,
  noted: {
    [`bindAddress bindAddressHardFail configSyncPeriod conntrack.* detectLocal.* detectLocalMode featureGates.*
      healthzBindAddress hostnameOverride iptables.* ipvs.* logging.* metricsBindAddress nftables.* nodePortAddresses
      portRange showHiddenMetricsForVersion`]: 'it has no effect',
  },
});
