// Every script imports this first, so that an outdated Node gets a clear error before anything else runs. Node parses all
// imports up front, so the scripts and their imports must avoid syntax that old versions reject.
const OLDEST_MAJOR = 26;

/**
 * Returns true for the Node versions that are known to build the app and the CLI. Matches `engines` in package.json.
 * @param {string} version in the format of process.versions.node
 */
export function isSupportedNodeVersion(version) {
  return Number.parseInt(version, 10) >= OLDEST_MAJOR;
}

if (!isSupportedNodeVersion(process.versions.node)) {
  console.error(
    `Plimsoll requires Node ${OLDEST_MAJOR} or later, but this is Node ${process.versions.node}. Download a supported version from https://nodejs.org.`,
  );
  process.exit(1);
}
