// What to change if a proxy or a host name keeps the console from the API.
const PASS_HOST = 'pass the header Host on with its port (in nginx: proxy_set_header Host $http_host)'

/**
 * Explains an error response that no page can avoid. Returns undefined for all others.
 *
 * @param {number} status
 * @param {{code?: string, error?: string, path?: string} | null} body null if it is not JSON
 * @param {URL} base where the console expects the server
 * @returns {string | undefined}
 */
export function adviceFor(status, body, base) {
  if (body?.code === 'cross_site') {
    return `The server takes this page for another site, so it refuses all changes. Let your proxy ${PASS_HOST}, `
      + `or start the server with LOCKSTEP_ALLOWED_ORIGINS=${base.origin}`
  }
  if (body?.code === 'unknown_host') {
    const isChanged = !body.error.includes(` ${base.hostname};`)
    return `The request was refused: ${body.error}. Add the name there${isChanged ? `, or let your proxy ${PASS_HOST}` : ''}.`
  }
  if (status === 404 && (!body || body.code === 'no_such_route' && !body.path?.includes('/api/v1/'))) {
    return `The API was not found. Your proxy must forward ${base.pathname}api/ to /api/ of the server.`
  }
  return undefined
}
