const oldest = 26;

/** Exits with a sentence when this Node is too old. */
export function requireNode() {
  if (Number.parseInt(process.versions.node) >= oldest) return;
  console.error(`Kubeglass needs Node ${oldest} or newer; this is ${process.versions.node}`);
  process.exit(1);
}
