/** Formats CPU as a short Kubernetes quantity, such as `37m` or `1.25`. */
export const cpuText = (millicores: number): string =>
  millicores < 1_000 ? `${Math.round(millicores)}m` : String(Math.round(millicores / 10) / 100);

/** `412Mi`, `7.8Gi`. */
export function memoryText(bytes: number): string {
  const mebibytes = bytes / 2 ** 20;
  return mebibytes < 1_000 ? `${Math.round(mebibytes)}Mi` : `${Math.round(mebibytes / 102.4) / 10}Gi`;
}
