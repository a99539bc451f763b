DO $group$
DECLARE
  wrong record;
BEGIN
  BEGIN
    IF to_regrole('{{group}}') IS NULL THEN CREATE ROLE {{group}}; END IF;
  -- An import and futago-health can make the same change at the same time.
  EXCEPTION WHEN unique_violation OR duplicate_object THEN NULL;
  END;
  FOR wrong IN SELECT member.rolname, coalesce(grantor.rolname, current_user) AS grantor
    FROM pg_auth_members m JOIN pg_roles member ON member.oid = m.member
      LEFT JOIN pg_roles grantor ON grantor.oid = m.grantor
    WHERE m.roleid = to_regrole('{{group}}') AND NOT member.rolsuper
  LOOP
    EXECUTE format('REVOKE {{group}} FROM %I GRANTED BY %I CASCADE', wrong.rolname, wrong.grantor);
  END LOOP;
  FOR wrong IN SELECT rolname FROM pg_roles WHERE rolsuper AND rolname <> '{{group}}'
    AND oid NOT IN (SELECT member FROM pg_auth_members WHERE roleid = to_regrole('{{group}}'))
  LOOP
    BEGIN
      EXECUTE format('GRANT {{group}} TO %I', wrong.rolname);
    EXCEPTION WHEN unique_violation THEN NULL;
    END;
  END LOOP;
END
$group$
