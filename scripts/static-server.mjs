/**
 * Imports on the first call, because `npm start` loads this file before it has installed the dependencies.
 * @type {typeof import('../src/hosts/node/static-server.ts').serveFolder}
 */
export const serveFolder = async (folder, options) => {
  return (await import('../src/hosts/node/static-server.ts')).serveFolder(folder, options);
};
