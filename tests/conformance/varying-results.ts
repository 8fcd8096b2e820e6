/** The steps whose result varies between two runs on a real cluster, with the part that varies. */
const varying: Readonly<Record<string, RegExp>> = {
  // The scheduler breaks a tie between the zones at random.
  'pages-1.37/services/expose.txt:47': /(?<=topology\.kubernetes\.io\/zone=zone-)[abc]/g,
  // The order of an Endpoints object's ports depends on a hash.
  'pages-1.37/services/endpoints-follow-pods.txt:25': /(?<=<ip>:)(8080|9090)/g,
};

/** Hides the part of a recorded step's output that varies. */
export function withoutVarying(page: string, line: number, output: string): string {
  const part = varying[`${page}:${line}`];
  return part ? output.replace(part, '<varies>') : output;
}
