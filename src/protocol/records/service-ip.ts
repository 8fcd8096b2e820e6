/** Whether an address, with or without a port, is in the range of ClusterIPs: 10.96.0.0/12. */
export const isServiceIp = (address: string): boolean => /^10\.(9[6-9]|10\d|11[01])\./.test(address);
