# For install-jms: reads the output of `asadmin get '*'`, and prints a line for each connection factory that is neither Lockstep's nor the
# default one. HOST and PORT are those of the server's own broker. The class OpenMqAddress has the same rules for definitions.
#   own        <name>  <whether it joins transactions>  <client id>
#   other      <name>  <what leads to another broker>
#   packaged   <name>  <application>

function is_own_host(host) {
    return host == "" || host == "localhost" || host == "127.0.0.1" || host == tolower(ENVIRON["HOST"])
}

function is_own(address,    parts) {
    gsub(/^ *(mq[a-z]*:\/\/)?| +$/, "", address)
    sub(/\/.*/, "", address)
    return (split(address, parts, ":") > 1 ? parts[2] : "7676") == ENVIRON["PORT"] && is_own_host(parts[1])
}

function leads_away(property, value,    addresses, i) {
    if (property ~ /^((imq|messageservice)?addresslist|(imq)?connectionurl)$/ && value != "localhost") {
        for (i = split(value, addresses, ","); i > 0; i--) {
            if (!is_own(addresses[i])) return 1
        }
    }
    return property == "imqbrokerhostname" && !is_own_host(value) || property == "imqbrokerhostport" && value != ENVIRON["PORT"]
}

# A pool and a resource are known by their dotted names. Those of an application begin with it.
{
    key = substr($0, 1, index($0, "=") - 1)
    value = substr($0, index($0, "=") + 1)
}
key ~ /resources\.connector-resource\./ && sub(/\.pool-name$/, "", key) { pools[key] = value }
key ~ /resources\.connector-connection-pool\./ {
    if (match(key, /\.property\.[^.]*$/)) {
        pool = substr(key, 1, RSTART - 1)
        property = substr(key, RSTART + length(".property."))
        if (tolower(property) ~ /^(imqconfigured)?clientid$/) client[pool] = value
        if (leads_away(tolower(property), tolower(value))) away[pool] = property "=" value
    } else if (sub(/\.resource-adapter-name$/, "", key)) {
        adapter[key] = value
    } else if (sub(/\.connection-definition-name$/, "", key)) {
        is_messaging[key] = value ~ /\.jms\./
    } else if (sub(/\.transaction-support$/, "", key)) {
        is_local[key] = value == "NoTransaction"
    }
}

END {
    OFS = "\t"
    for (resource in pools) {
        start = index(resource, "resources.connector-resource.")
        scope = substr(resource, 1, start - 1)
        name = substr(resource, start + length("resources.connector-resource."))
        pool = scope "resources.connector-connection-pool." pools[resource]
        if (!is_messaging[pool] || adapter[pool] == "lockstep-jms" || name == "jms/__defaultConnectionFactory") continue
        gsub(/^applications\.application\.|(\.module\..*)?\.$/, "", scope)

        if (adapter[pool] != "jmsra") print "other", name, "the adapter " adapter[pool]
        else if (pool in away) print "other", name, away[pool]
        else if (scope != "") print "packaged", name, scope
        else print "own", name, (is_local[pool] ? "false" : "true"), client[pool]
    }
}
