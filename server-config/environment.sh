# Prepares the environment variables that the application server reads itself when it boots. Each launcher sources this file.

# Removes what .env files leave around the value of a variable: a carriage return, and a pair of quotes.
lockstep_unwrap() {
    eval "lockstep_value=\${$1-}"
    lockstep_value=${lockstep_value%"$(printf '\r')"}
    case $lockstep_value in
        \"*\" | \'*\') lockstep_value=${lockstep_value#?}; lockstep_value=${lockstep_value%?} ;;
    esac
    if [ -n "$lockstep_value" ]; then export "$1=$lockstep_value"; else unset "$1"; fi
}

# Sets each of these variables to the system property of the same name, if the options for Java have one. A property has precedence.
lockstep_take_properties() {
    lockstep_options=" ${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} ${JAVA_OPTS-} ${_JAVA_OPTIONS-}"
    case $lockstep_options in *-D*) ;; *) return 0 ;; esac
    for lockstep_name; do
        lockstep_property=$(echo "$lockstep_name" | tr 'A-Z_' 'a-z.')
        lockstep_value=$(printf %s "$lockstep_options" | tr '\t\r\n' '   ' \
            | sed -nE "s/.* [\"']?-D$lockstep_property=(\"([^\"]*)\"|'([^']*)'|([^ \"']*)).*/\\2\\3\\4/p")
        [ -z "$lockstep_value" ] || export "$lockstep_name=$lockstep_value"
    done
}

# Prints a part of a URL without its percent-encoding.
lockstep_decode() (
    rest=$1
    while [ "${rest#*%}" != "$rest" ]; do
        printf %s "${rest%%\%*}"
        rest=${rest#*%}
        case $rest in
            [0-9A-Fa-f][0-9A-Fa-f]*) printf %b "\\0$(printf %o "0x${rest%"${rest#??}"}")"; rest=${rest#??} ;;
            *) printf %% ;;
        esac
    done
    printf %s "$rest"
)

# Turns postgres://user:password@host/database into a JDBC URL, a user and a password.
lockstep_split_url() {
    lockstep_rest=${LOCKSTEP_PG_URL#*://}
    # a parameter may hold an @, too
    lockstep_login=${lockstep_rest%/*\?*=*}
    case $lockstep_login in *@*)
        lockstep_login=${lockstep_login%@*}
        lockstep_rest=${lockstep_rest#"$lockstep_login"@}
        export "LOCKSTEP_PG_USER=$(lockstep_decode "${lockstep_login%%:*}")"
        case $lockstep_login in *:*) export "LOCKSTEP_PG_PASSWORD=$(lockstep_decode "${lockstep_login#*:}")" ;; esac
    esac
    # the driver needs a slash behind the host, and has other names for some parameters
    LOCKSTEP_PG_URL=jdbc:postgresql://$(printf '%s\n' "$lockstep_rest" | sed -E -e 's,^([^/?]*)/?,\1/,' \
        -e 's/([?&])channel_binding=/\1channelBinding=/' -e 's/([?&])connect_timeout=/\1connectTimeout=/' \
        -e 's/([?&])application_name=/\1ApplicationName=/')
}

for lockstep_name in LOCKSTEP_PORT PORT LOCKSTEP_BIND_ADDRESS QUEEN_BIND_ADDR LOCKSTEP_CONTEXT_ROOT LOCKSTEP_MANAGEMENT_PORT \
    LOCKSTEP_HTTP_THREADS LOCKSTEP_IO_THREADS LOCKSTEP_PG_URL LOCKSTEP_PG_HOST PG_HOST LOCKSTEP_PG_PORT PG_PORT \
    LOCKSTEP_PG_DATABASE PG_DATABASE PG_DB LOCKSTEP_PG_USER PG_USER LOCKSTEP_PG_PASSWORD PG_PASSWORD LOCKSTEP_POOL_MAX DB_POOL_SIZE \
    LOCKSTEP_STATEMENT_TIMEOUT_MS QUEEN_STMT_TIMEOUT_MS LOCKSTEP_PG_RESPONSE_TIMEOUT_S LOCKSTEP_PG_PREPARE_THRESHOLD \
    LOCKSTEP_MANAGEMENT_BIND_ADDRESS LOCKSTEP_TLS_PASSWORD LOCKSTEP_APPLICATION_MAX_BODY_BYTES \
    LOCKSTEP_APPLICATION_MAX_JSON_BYTES LOCKSTEP_JMS_ALLOWED_CLASSES LOCKSTEP_DATA_SOURCE_ALIASES; do
    lockstep_unwrap "$lockstep_name"
done

case ${LOCKSTEP_PG_URL-} in
    postgres://* | postgresql://*) lockstep_split_url ;;
esac

if [ -n "${LOCKSTEP_CONTEXT_ROOT-}" ]; then
    LOCKSTEP_CONTEXT_ROOT=${LOCKSTEP_CONTEXT_ROOT%/}
    LOCKSTEP_CONTEXT_ROOT=/${LOCKSTEP_CONTEXT_ROOT#/}
fi
