-- Takes Lockstep's schemas, and returns cause and remedy if one is on the session's search path. The node, the archive and the installer ask.
-- It reads the setting itself, because current_schemas() leaves out a schema that does not exist yet.
select format('An application can replace Lockstep''s tables and delete every message, because the search_path of the role %1$I has the schema'
    || ' %2$I. Stop the applications, and move their tables out of that schema. Then take it off the path, as in: alter role %1$I set'
    || ' search_path = shop, public. Only new connections get the path, so restart the nodes (docs/upgrading.md)', session_user, name)
from regexp_matches(current_setting('search_path'), '"((?:[^"]|"")*)"|([^",\s]+)', 'g') as entry (part),
    coalesce(part[1], lower(part[2])) as written,
    coalesce(nullif(written, '$user'), current_user::text) as name
where name = any (?)
  -- on Citus, the application's tables belong in Lockstep's schema
  and not exists (select from pg_extension where extname = 'citus')
